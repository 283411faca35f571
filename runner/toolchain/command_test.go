package toolchain_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func TestCommandCanReadItsArgumentsAndTheirFolders(t *testing.T) {
	needs(t, "python3")
	for _, level := range runner.Levels() {
		t.Run(level.String(), func(t *testing.T) {
			r := openRunner(t, level)
			root := folder(t, map[string]string{"leader.py": "import sys, twice\nprint(twice.of(int(sys.argv[1])))\n", "twice.py": "def of(n): return 2 * n\n"})
			t.Chdir(root)
			p := prepare(t, r, toolchain.Submission{Command: []string{"python3", "leader.py", "21"}})
			if got := run(t, r, p, ""); got != "42\n" {
				t.Errorf("printed %q, want 42", got)
			}
			if p.Language != "command" || p.BuildOutput != nil {
				t.Errorf("prepared as %+v", p)
			}
		})
	}
}

func TestCommandIsReadOnlyAndSeesNothingElse(t *testing.T) {
	needs(t, "python3")
	for _, level := range []runner.Level{runner.LevelFull, runner.LevelRestricted} {
		t.Run(level.String(), func(t *testing.T) {
			r := openRunner(t, level)
			root := folder(t, map[string]string{"mine/leader.py": pySpy, "other/secret": "x"})
			secret, ownFile := filepath.Join(root, "other", "secret"), filepath.Join(root, "mine", "new")
			p := prepare(t, r, toolchain.Submission{Path: filepath.Join(root, "mine"), Args: []string{"-", secret + " ", ownFile + " "}})
			if got := run(t, r, p, ""); got != "refused\nrefused\n" {
				t.Errorf("reading another folder and writing its own: %q", got)
			}
			allowed, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: filepath.Join(root, "mine"), Args: []string{"-", secret + " ", ownFile + " "}},
				toolchain.Options{Tools: tools, AllowRead: []string{filepath.Join(root, "other")}})
			if err != nil {
				t.Fatal(err)
			}
			defer allowed.Close()
			if got := run(t, r, allowed, ""); got != "read\nrefused\n" {
				t.Errorf("with the other folder allowed: %q", got)
			}
		})
	}
}

// pySpy tries to read its second argument and to write its third. Their trailing
// spaces keep Prepare from recognizing them as paths and making them readable.
const pySpy = `import sys
for path, mode in ((sys.argv[2].strip(), "r"), (sys.argv[3].strip(), "w")):
    try:
        open(path, mode)
        print("read" if mode == "r" else "written")
    except OSError:
        print("refused")
`

func TestCommandsProgramMayBeARelativePath(t *testing.T) {
	r := openRunner(t, runner.LevelAuto)
	root := folder(t, map[string]string{"bin/leader": "#!/bin/sh\necho $((2 * $1))\n"})
	t.Chdir(root)
	p := prepare(t, r, toolchain.Submission{Command: []string{"./bin/leader", "21"}})
	if got := run(t, r, p, ""); got != "42\n" {
		t.Errorf("printed %q, want 42", got)
	}
}

// Each command runs as it is given, in the student's own folder layout.
func TestIntegrationCommandOfEveryToolWorks(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for _, c := range []struct {
		build, run []string
		files      map[string]string
	}{
		{nil, []string{"node", "leader.js"}, map[string]string{"leader.js": jsDoubler}},
		{nil, []string{"ruby", "leader.rb"}, map[string]string{"leader.rb": "puts 2 * gets.to_i\n"}},
		{nil, []string{"sh", "-c", "read n; echo $((2 * n))"}, nil},
		{[]string{"javac", "-d", "out", "Main.java"}, []string{"java", "-cp", "out", "Main"}, map[string]string{"Main.java": javaDoubler("class Main")}},
		{[]string{"gcc", "-o", "leader", "leader.c"}, []string{"./leader"}, map[string]string{"leader.c": cDoubler + cTwice}},
	} {
		t.Run(c.run[0], func(t *testing.T) {
			t.Chdir(folder(t, c.files))
			if len(c.build) > 0 {
				needs(t, c.build[0])
				if out, err := exec.Command(c.build[0], c.build[1:]...).CombinedOutput(); err != nil {
					t.Fatalf("%v: %s", err, out)
				}
			} else {
				needs(t, c.run[0])
			}
			p := prepare(t, r, toolchain.Submission{Command: c.run})
			if got := run(t, r, p, "21\n"); got != "42\n" {
				t.Errorf("printed %q, want 42", got)
			}
		})
	}
}

func TestMissingCommandIsRefused(t *testing.T) {
	root := folder(t, map[string]string{"leader.txt": "x"})
	for _, name := range []string{"no-such-command", "./no-such-file", filepath.Join(root, "leader.txt"), root} {
		mustRefuse(t, noRunRunner{t}, toolchain.Submission{Command: []string{name}})
	}
}

func TestMissingAllowReadPathIsRefused(t *testing.T) {
	_, err := toolchain.Prepare(context.Background(), noRunRunner{t}, toolchain.Submission{Command: []string{"sh"}},
		toolchain.Options{Tools: tools, AllowRead: []string{"/no/such/folder"}})
	if err == nil || !strings.Contains(err.Error(), "/no/such/folder") {
		t.Errorf("Prepare: %v", err)
	}
}

func TestArgumentDoesNotExposeTheHomeFolder(t *testing.T) {
	home := folder(t, map[string]string{"leader.py": pyDoubler, "private": "x"})
	t.Setenv("HOME", home)
	p := prepare(t, noRunRunner{t}, toolchain.Submission{Command: []string{"sh", filepath.Join(home, "leader.py")}})
	if slices.Contains(p.Spec.Read, home) || !slices.Contains(p.Spec.Read, filepath.Join(home, "leader.py")) {
		t.Errorf("readable: %q", p.Spec.Read)
	}
}

func TestInterpreterIsResolvedPastItsShim(t *testing.T) {
	needs(t, "python3")
	root := folder(t, map[string]string{"leader.py": pyDoubler})
	shims := folder(t, map[string]string{"python3": "#!/bin/sh\nPATH='" + os.Getenv("PATH") + "' exec python3 \"$@\"\n"})
	p, err := toolchain.Prepare(context.Background(), openRunner(t, runner.LevelAuto), toolchain.Submission{Path: root},
		toolchain.Options{Tools: toolchain.NewTools(shims)})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	if strings.HasPrefix(p.Spec.Argv[0], shims) {
		t.Errorf("the program runs through the shim %s", p.Spec.Argv[0])
	}
}

func TestShimWithoutAToolIsSkipped(t *testing.T) {
	shims := folder(t, map[string]string{"shims/python3": "#!/bin/sh\nexit 127\n", "shims/python": "#!/bin/sh\nexit 127\n"}) + "/shims"
	usage := toolchainRefusal(t, toolchain.NewTools(shims), folder(t, map[string]string{"leader.py": pyDoubler}))
	if !strings.Contains(usage.What, "python3") {
		t.Errorf("the message is %s", usage)
	}
}

func TestAScriptPrintsTheSameInTheSandboxAsByHand(t *testing.T) {
	needs(t, "sh")
	const script = "#!/bin/sh\nsh lib/answer.sh\n"
	for _, command := range []string{"sh run.sh", "sh -e ./run.sh", "sh bin/run.sh"} {
		t.Run(command, func(t *testing.T) {
			r := openRunner(t, runner.LevelAuto)
			t.Chdir(folder(t, files{"run.sh": script, "bin/run.sh": script, "lib/answer.sh": "echo 42\n"}))
			if got := run(t, r, prepare(t, r, toolchain.Submission{Command: strings.Fields(command)}), ""); got != "42\n" {
				t.Errorf("printed %q, want 42", got)
			}
		})
	}
}

func TestOnlyTheScriptOfAnInterpreterGetsAnAbsolutePath(t *testing.T) {
	root := folder(t, files{"leader": "#!/bin/sh\n", "data": ""})
	t.Chdir(root)
	for _, test := range []struct{ situation, command, last string }{
		{"a script", "sh -e leader", filepath.Join(root, "leader")},
		{"only flags", "sh -e", "-e"},
		{"code on the command line", "sh -c true", "true"},
		{"a module with the name of a file", "sh -m leader", "leader"},
		{"the argument of the user's program", "./leader data", "data"},
	} {
		argv := prepare(t, noRunRunner{t}, toolchain.Submission{Command: strings.Fields(test.command)}).Spec.Argv
		if argv[len(argv)-1] != test.last {
			t.Errorf("%s: got %q, want %q at the end", test.situation, argv, test.last)
		}
	}
}

func TestOnlyAShellScriptInTheCurrentFolderMayReadWhatItNames(t *testing.T) {
	const script = "cat ./private/key.txt\n"
	root := folder(t, files{
		"lab/private/key.txt": "", "lab/bin/run.sh": script, "other/run.sh": script,
		"lab/bin/run.py": `open("../private/key.txt")`,
	})
	t.Chdir(filepath.Join(root, "lab"))
	for file, want := range map[string]bool{"bin/run.sh": true, "../other/run.sh": false, "bin/run.py": false} {
		read := prepare(t, noRunRunner{t}, toolchain.Submission{Command: []string{"sh", file}}).Spec.Read
		if slices.ContainsFunc(read, func(path string) bool { return strings.HasSuffix(path, "key.txt") }) != want {
			t.Errorf("%s may read %q", file, read)
		}
	}
}

func TestTheFileOfATsxCommandDoesNotReplaceANamedProgram(t *testing.T) {
	t.Chdir(folder(t, files{"main.ts": "a", "main.py": "a"}))
	both := toolchain.Submission{Path: "main.py", Command: []string{"tsx", "main.ts"}}
	if got := mustRefuse(t, noRunRunner{t}, both); !strings.Contains(got.What, "a program and a command") {
		t.Errorf("got %v", got)
	}
}
