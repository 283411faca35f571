package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// A newProject is what a language's own tool writes, and the file of it that a student fills in.
type newProject struct {
	command, file string
	right         string // in submissions/isr/accepted
	crashing      string // it ends with the message "no leader"
}

func newProjects() []newProject {
	const script = `throw new Error("no leader");`
	const python = `raise ValueError("no leader")`
	return []newProject{
		{"cargo init --name leader --vcs none", "src/main.rs", "leader.rs", `fn main() { panic!("no leader") }`},
		{"go mod init leader", "main.go", "leader.go", "package main\nfunc main() { panic(`no leader`) }"},
		{"npm init -y", "index.js", "leader.js", script},
		{"tsc --init", "index.ts", "leader.ts", script},
		{"uv init --name leader --vcs none --no-pin-python", "main.py", "leader.py", python},
		{"dotnet new console -n Leader -o . --no-restore", "Program.cs", "leader.cs",
			`throw new Exception("no leader");`},
		{"bundle init", "main.rb", "leader.rb", "def run = raise('no leader')\nrun"},
		{"composer init -n --name lab/leader", "index.php", "leader.php", `<?php throw new Exception("no leader");`},
		{"luarocks init leader", "src/main.lua", "leader.lua", `error("no leader")`},
		{"h2xs -XA -n Leader", "Leader/bin/main.pl", "leader.pl", `use Carp; sub run { confess "no leader" } run;`},
		{
			"mvn -q -B archetype:generate -DgroupId=lab -DartifactId=leader " +
				"-DarchetypeArtifactId=maven-archetype-quickstart",
			"leader/src/main/java/lab/App.java", "Leader.java",
			`class App { public static void main(String[] a) { throw new Error("no leader"); } }`,
		},
	}
}

func TestEvalANewProjectOfEachLanguageIsGraded(t *testing.T) {
	tier.Eval(t)
	for _, p := range newProjects() {
		words := strings.Fields(p.command)
		t.Run(words[0], func(t *testing.T) {
			if _, err := exec.LookPath(words[0]); err != nil {
				t.Skipf("needs %s to make the project", words[0])
			}
			t.Parallel()
			project := filepath.Join(t.TempDir(), "leader")
			if err := os.Mkdir(project, 0o755); err != nil {
				t.Fatal(err)
			}
			mustRunIn(t, project, words...)
			writeFile(t, project, p.file, sourceOf(t, "submissions/isr/accepted/"+p.right))
			if r, out := checkJSON(t, project); r.Verdict != result.Accepted {
				t.Errorf("the right program gets %s: %.2000s", r.Verdict, out.out)
			}
			writeFile(t, project, p.file, p.crashing)
			report := strings.Join(strings.Fields(call(t, "check", "--fail-fast", project).out), " ")
			if _, summary, _ := strings.Cut(report, "Fix first:"); !strings.Contains(summary, "no leader") {
				t.Errorf("the summary lacks the message of the crash:\n%s", report)
			}
		})
	}
}
