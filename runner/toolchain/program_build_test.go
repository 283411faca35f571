package toolchain_test

import (
	"slices"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const (
	fragment   = "if (offset >= leo) caught_up = now;\n"
	rustDouble = "fn main() { let mut s = String::new(); std::io::stdin().read_line(&mut s).unwrap(); println!(\"{}\", twice::of(s.trim().parse().unwrap())); }\n"
	rustTwice  = "pub fn of(n: i64) -> i64 { 2 * n }\n"
)

// In each of these folders, the named program prints twice the number that it reads.
var untidyFolders = []struct {
	why, tool, program string
	files              files
}{
	{"C beside fragments that assign its variable", "gcc", "a.c", files{
		"a.c": cDoubler, "twice.c": cTwice, "ideas.c": "n = 1;\n" + fragment, "more.c": "n = 2;\n" + fragment}},
	{"C beside more fragments than there are builds", "gcc", "a.c", files{
		"a.c": cWhole, "b.c": "n = ;", "c.c": "n = ;", "d.c": "n = ;", "e.c": "n = ;", "f.c": "n = ;"}},
	{"C++ beside two versions of a helper", "g++", "a.cpp", files{"a.cpp": cDoubler, "twice.cpp": cTwice, "twice_old.cpp": cTwice}},
	{"Java beside a fragment", "javac", "Leader.java", files{"Leader.java": javaUse, "Twice.java": javaTwice, "Scratch.java": fragment}},
	{"Java in a backup of the same class", "javac", "Leader_old.java", files{"Leader.java": "public class Leader {", "Leader_old.java": javaUse, "Twice.java": javaTwice}},
	{"Maven with a fragment", "javac", "src/Leader.java", files{
		"pom.xml": "<project/>\n", "src/Leader.java": javaUse, "src/Twice.java": javaTwice, "src/Scratch.java": fragment}},
	{"Go beside fragments", "go", "main.go", files{
		"main.go": goDoubler, "twice.go": goTwice, "scratch.go": fragment, "ideas.go": "package main\nfunc shrink() { oops }\n"}},
	{"Go beside two versions of a helper", "go", "main.go", files{"main.go": goDoubler, "twice.go": goTwice, "twice_old.go": goTwice}},
	{"Go beside another package", "go", "main.go", files{"main.go": goDoubler, "twice.go": goTwice, "notes.go": "package notes\n"}},
	{"a Go module with a fragment", "go", "main.go", files{"go.mod": "module m\n", "main.go": goDoubler, "twice.go": goTwice, "scratch.go": "package main\n" + fragment}},
	{"a Go module with an old copy of its main file", "go", "go.mod", files{
		"go.mod": "module m\n", "main.go": goDoubler, "main_old.go": goDoubler, "twice.go": goTwice}},
	{"C with a module in a subfolder, and its old copy on top", "gcc", "main.c", files{
		"main.c": cDoubler, "lib/twice.c": cTwice, "twice_old.c": "int twice(int n) { return n; }\n"}},
	{"Go named like a test", "go", "main_test.go", files{"main.go": "package main\nfunc main() {}\n", "main_test.go": goDoubler, "twice.go": goTwice}},
	{"Rust beside a fragment", "rustc", "work.rs", files{"work.rs": "mod twice;\n" + rustDouble, "twice.rs": rustTwice, "main.rs": fragment}},
	{"Python in a backup", "python3", "leader.py~", files{"leader.py": pyWrong, "leader.py~": pyDoubler}},
}

func TestIntegrationAProgramBuildsWhateverLiesBesideIt(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	r := openRunner(t, runner.LevelAuto)
	for _, test := range untidyFolders {
		t.Run(test.why, func(t *testing.T) {
			needs(t, test.tool)
			root := folder(t, test.files)
			programs := toolchain.Programs(root)
			programs = append(programs, toolchain.Fallbacks(root, programs)...)
			at := slices.IndexFunc(programs, func(p toolchain.Program) bool { return p.Name == test.program })
			if at < 0 {
				t.Fatalf("the programs are %+v; want %s among them", programs, test.program)
			}
			p := prepare(t, r, toolchain.Submission{Path: root, Program: &programs[at]})
			if got := run(t, r, p, "21\n"); got != "42\n" {
				t.Errorf("printed %q, want 42", got)
			}
		})
	}
}
