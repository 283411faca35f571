package toolchain_test

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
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

// prepareDoubler prepares a submission whose exercise is to double a number.
func prepareDoubler(t *testing.T, r runner.Runner, submission toolchain.Submission, local bool) (toolchain.Prepared, error) {
	t.Helper()
	rate := func(ctx context.Context, spec runner.Spec) (toolchain.Rating, error) {
		outcome, err := r.Run(ctx, spec, []byte("2\n"), runner.Limits{})
		if string(outcome.Stdout) == "4\n" {
			return toolchain.Passes, err
		}
		return toolchain.Unrelated, err
	}
	p, err := toolchain.Prepare(context.Background(), r, submission, toolchain.Options{Tools: tools, CacheRoot: cacheRoot, Local: local, Rate: rate})
	t.Cleanup(func() { _ = p.Close() })
	return p, err
}

func mustDouble(t *testing.T, r runner.Runner, submission toolchain.Submission) toolchain.Prepared {
	t.Helper()
	p, err := prepareDoubler(t, r, submission, true)
	if err != nil {
		t.Fatalf("Prepare: %v\n%s", err, compilerOutput(err))
	}
	if got := run(t, r, p, "21\n"); got != "42\n" {
		t.Errorf("printed %q, want 42", got)
	}
	return p
}

type files = map[string]string

const (
	pyTwice   = "def twice(n): return 2 * n\n"
	pyUse     = "print(twice(int(input())))\n"
	jsUse     = "console.log(twice(Number(require('fs').readFileSync(0, 'utf8'))))\n"
	jsTwice   = "exports.twice = n => 2 * n\n"
	cHello    = "#include <stdio.h>\nint main(void) { puts(\"hello\"); }\n"
	cUse      = "#include <stdio.h>\nint main(void) { int n; if (scanf(\"%d\", &n) == 1) printf(\"%d\\n\", twice(n)); }\n"
	cWhole    = "static int twice(int n) { return 2 * n; }\n" + cUse
	goUse     = "func main() { var n int; fmt.Scan(&n); fmt.Println(%s(n)) }\n"
	javaUse   = "public class Leader { public static void main(String[] a) { System.out.println(Twice.of(new java.util.Scanner(System.in).nextInt())); } }\n"
	javaTwice = "public class Twice { public static int of(int n) { return 2 * n; } }\n"
	javaHello = "public class Main { public static void main(String[] a) { System.out.println(\"hello\"); } }\n"
)

// Each of these works when run manually. check is a path, or a command after "--".
var packagings = []struct {
	why, tool, check, main string
	files                  files
}{
	{"C beside hello world", "gcc", ".", "isr.c", files{"main.c": cHello, "isr.c": cWhole}},
	{"Python beside hello world", "python3", ".", "isr.py", files{"main.py": "print('hello')\n", "isr.py": pyTwice + pyUse}},
	{"another language beside hello world", "gcc", ".", "isr.c", files{"main.py": "print('hello')\n", "isr.c": cWhole}},
	{"two executables of a Makefile", "make", ".", "b", files{"Makefile": "all: a b\n", "a.c": cHello, "b.c": cWhole}},
	{"Java beside hello world and a test, misnamed", "javac", ".", "leader.java", files{"Main.java": javaHello, "leader.java": javaUse, "twice.java": javaTwice, "Check.java": "import org.junit.Test;\nclass Check { }\n"}},
	{"a package beside its tests", "python3", ".", "isr/__main__.py", files{"setup.py": "pass\n", "tests/test_a.py": "pass\n", "isr/__main__.py": "from isr.core import twice\n" + pyUse, "isr/core.py": pyTwice}},
	{"a package in a folder", "python3", ".", "", files{"isr/__init__.py": "", "isr/__main__.py": "from .core import twice\n" + pyUse, "isr/core.py": pyTwice}},
	{"a package itself", "python3", "isr", "", files{"isr/__main__.py": "from isr.core import twice\n" + pyUse, "isr/core.py": pyTwice}},
	{"a file of a package", "python3", "isr/cli.py", "", files{"isr/__init__.py": "", "isr/cli.py": "from .core import twice\n" + pyUse, "isr/core.py": pyTwice}},
	{"a module with a name that is not ASCII", "python3", "leader.py", "", files{"leader.py": "from zähler import twice\n" + pyUse, "zähler.py": pyTwice}},
	{"an import of an import", "python3", "leader.py", "", files{"leader.py": "from a import twice\n" + pyUse, "a.py": "from m.b import (\n twice)\n", "m/b.py": pyTwice}},
	{"a header with its source", "gcc", "src/leader.c", "", files{"src/leader.c": "#include \"t.h\"\n" + cUse, "include/t.h": "int twice(int);\n", "src/t.c": "int\ntwice(int n)\n{ return 2 * n; }\n", "src/old.c": cWhole}},
	{"a class in another package", "javac", "a/Leader.java", "", files{"a/Leader.java": "package a;\nimport b.*;\n" + javaUse, "b/Twice.java": "package b;\n" + javaTwice, "a/Broken.java": "class {"}},
	{"a package of a Go module", "go", "cmd/x/main.go", "", files{"go.mod": "module m\n", "t/t.go": "package t\nfunc Of(n int) int { return 2 * n }\n", "cmd/x/main.go": "package main\nimport (\"fmt\"; \"m/t\")\n" + fmt.Sprintf(goUse, "t.Of")}},
	{"a Rust module", "rustc", "main.rs", "", files{"main.rs": "mod t;\nfn main() { println!(\"{}\", t::X); }\n", "t/mod.rs": "pub const X: i32 = 42;\n"}},
	{"node_modules above", "node", "src/a.js", "", files{"src/a.js": "const {twice} = require('../b')\n" + jsUse, "b.js": "module.exports = require('t')\n", "node_modules/t/index.js": jsTwice}},
	{"TypeScript that is newer than its build", "tsx", ".", "", files{"package.json": `{"main": "dist/isr.js"}`, "tsconfig.json": "{}", "dist/isr.js": "", "src/isr.ts": "const twice = (n: number) => 2 * n\n" + jsUse}},
	{"require_relative", "ruby", "a.rb", "", files{"a.rb": "require_relative 'lib/t'\nputs twice(gets.to_i)\n", "lib/t.rb": "def twice(n) 2 * n end\n"}},
	{"require from the working directory", "ruby", "a.rb", "", files{"a.rb": "require './t'\nputs twice(gets.to_i)\n", "t.rb": "def twice(n) 2 * n end\n"}},
	{"a wrapper", "python3", "run.sh", "", files{"run.sh": "#!/bin/sh\nexec python3 a.py\n", "a.py": "from b import twice\n" + pyUse, "b.py": pyTwice}},
	{"a wrapper that knows its folder", "python3", "run", "", files{"run": "#!/bin/sh\nexec python3 \"$(dirname \"$0\")/a.py\"\n", "a.py": pyTwice + pyUse}},
	{"a wrapper as a command", "python3", "-- ./run.sh", "", files{"run.sh": "#!/bin/sh\nexec python3 a.py\n", "a.py": pyTwice + pyUse}},
	{"a module as a command", "python3", "-- python3 -m a", "", files{"a.py": "from b import twice\n" + pyUse, "b.py": pyTwice}},
	{"an argument that names a file", "python3", "-- python3 a.py n", "", files{"a.py": "import sys\nprint(open('n').read() if sys.argv[1] == 'n' else 0)\n", "n": "42"}},
	{"AddressSanitizer", "make", ".", "", files{"Makefile": "CFLAGS = -fsanitize=address\na: a.c\n", "a.c": cWhole}},
}

func TestIntegrationProgramRunsHoweverItIsPackaged(t *testing.T) {
	tier.Integration(t)
	r := openRunner(t, runner.LevelAuto)
	for _, test := range packagings {
		t.Run(test.why, func(t *testing.T) {
			needs(t, test.tool)
			t.Chdir(folder(t, test.files))
			submission := toolchain.Submission{Path: test.check}
			if command, ok := strings.CutPrefix(test.check, "-- "); ok {
				submission = toolchain.Submission{Command: strings.Fields(command)}
			}
			if p := mustDouble(t, r, submission); p.Main != test.main {
				t.Errorf("Main is %q, want %q", p.Main, test.main)
			}
		})
	}
}

func TestIntegrationCompileErrorIsNotHiddenByAnOlderVersion(t *testing.T) {
	tier.Integration(t)
	needs(t, "gcc")
	root := folder(t, files{"leader.c": cWhole + "}", "old.c": cWhole})
	if _, err := prepareDoubler(t, openRunner(t, runner.LevelAuto), toolchain.Submission{Path: root}, true); compilerOutput(err) == "" {
		t.Errorf("Prepare: %v, want a compile error", err)
	}
}

func TestReferencedFilesAreCopiedOnlyForLocalPrograms(t *testing.T) {
	const alone, wrapper = "#!/bin/sh\necho old\n", "#!/bin/sh\ncat .netrc; sh other.sh\n"
	root := folder(t, files{"alone": alone, "wrapper": wrapper, "other.sh": "", ".netrc": "", "unused.sh": "", "old/x": ""})
	for _, test := range []struct {
		file, text string
		local      bool
		want       []string
	}{
		{"alone", alone, true, []string{"alone"}},
		{"wrapper", wrapper, true, []string{"other.sh", "wrapper"}},
		{"wrapper", wrapper, false, []string{"wrapper"}},
	} {
		p, err := prepareDoubler(t, noRunRunner{t}, toolchain.Submission{Path: filepath.Join(root, test.file)}, test.local)
		if err != nil {
			t.Fatal(err)
		}
		entries, _ := os.ReadDir(p.Folder)
		var copied []string
		for _, entry := range entries {
			copied = append(copied, entry.Name())
		}
		sameSum := p.SHA256 == fmt.Sprintf("%x", sha256.Sum256([]byte(test.text)))
		if !slices.Equal(copied, test.want) || sameSum != (len(test.want) == 1) {
			t.Errorf("%s, local %v: copied %q, want %q; has the file's own digest: %v", test.file, test.local, copied, test.want, sameSum)
		}
	}
}

func TestIntegrationPythonUserPackagesAreOnlyForLocalPrograms(t *testing.T) {
	tier.Integration(t)
	needs(t, "python3")
	r := openRunner(t, runner.LevelAuto)
	t.Setenv("PYTHONUSERBASE", t.TempDir())
	answer, err := exec.Command("python3", "-m", "site", "--user-site").Output()
	if err != nil {
		t.Skipf("this Python has no user packages: %v", err)
	}
	site := strings.TrimSpace(string(answer))
	if err := os.CopyFS(site, os.DirFS(folder(t, files{"tiny.py": pyTwice}))); err != nil {
		t.Fatal(err)
	}
	root := folder(t, files{"a.py": "try:\n from tiny import twice\nexcept ImportError:\n twice = abs\n" + pyUse})
	for local, want := range map[bool]string{true: "42\n", false: "21\n"} {
		p, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: root}, toolchain.Options{Local: local})
		if err != nil {
			t.Fatal(err)
		}
		defer p.Close()
		if got := run(t, r, p, "21\n"); got != want {
			t.Errorf("local %v: printed %q, want %q", local, got, want)
		}
	}
}

func TestIntegrationGoModuleCacheIsOnlyForLocalPrograms(t *testing.T) {
	tier.Integration(t)
	needs(t, "go")
	r := openRunner(t, runner.LevelAuto)
	var archive bytes.Buffer
	packer := zip.NewWriter(&archive)
	file, _ := packer.Create("example.test/t@v1.0.0/t.go")
	fmt.Fprint(file, "package t\nfunc Of(n int) int { return 2 * n }\n")
	if err := packer.Close(); err != nil {
		t.Fatal(err)
	}
	proxy := folder(t, files{"example.test/t/@v/v1.0.0.zip": archive.String(), "example.test/t/@v/v1.0.0.mod": "module example.test/t\n"})
	root := folder(t, files{"go.mod": "module m\ngo 1.18\nrequire example.test/t v1.0.0\n",
		"main.go": "package main\nimport (\"fmt\"; \"example.test/t\")\n" + fmt.Sprintf(goUse, "t.Of")})
	t.Setenv("GOMODCACHE", t.TempDir())
	tidy := exec.Command("go", "mod", "tidy", "-modcacherw")
	tidy.Dir, tidy.Env = root, append(os.Environ(), "GOPROXY=file:///"+strings.TrimPrefix(filepath.ToSlash(proxy), "/"), "GOSUMDB=off", "GOWORK=off")
	if out, err := tidy.CombinedOutput(); err != nil {
		t.Fatalf("go mod tidy: %v\n%s", err, out)
	}
	mustDouble(t, r, toolchain.Submission{Path: filepath.Join(root, "main.go")})
	_, err := prepareDoubler(t, r, toolchain.Submission{Path: root}, false)
	if failure, ok := err.(*toolchain.CompileError); !ok || !strings.Contains(failure.Note(), "go mod vendor") {
		t.Errorf("a non-local program: %v, want a compile error that names go mod vendor", err)
	}
}
