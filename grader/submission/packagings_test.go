package submission

import (
	"os"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/toolchaintest"
)

type files = map[string]string

// The programs of this file print the replies of the case appends-add-up, whose last LEO is twice 10.
const (
	pyTwice = "def twice(n): return 2 * n\n"
	pyUse   = "print(" + replies + " % twice(10), end='')\n"
	jsUse   = "process.stdout.write(" + replies + ".replace('%d', String(twice(10))))\n"
	jsTwice = "exports.twice = n => 2 * n\n"
	cHello  = "#include <stdio.h>\nint main(void) { puts(\"hello\"); }\n"
	cUse    = "#include <stdio.h>\nint main(void) { printf(" + replies + ", twice(10)); }\n"
	cWhole  = "static int twice(int n) { return 2 * n; }\n" + cUse
	goUse   = "func main() { fmt.Printf(" + replies + ", t.Of(10)) }\n"
	rustUse = "fn main() { print!(\"{}\", " + replies + ".replace(\"%d\", &t::X.to_string())); }\n"
	rubyUse = "printf(" + replies + ", twice(10))\n"
	javaUse = "public class Leader { public static void main(String[] a) {\n" +
		"System.out.printf(" + replies + ", Twice.of(10)); } }\n"
	javaTwice = "public class Twice { public static int of(int n) { return 2 * n; } }\n"
	javaHello = "public class Main { public static void main(String[] a) { System.out.println(\"hello\"); } }\n"
)

// Each of these works when run manually. check is a path, or a command after "--". chosen is the
// program that the report names, if there are several.
var packagings = []struct {
	why, tool, check, chosen string
	files                    files
}{
	{"C beside hello world", "gcc", ".", "isr.c", files{"main.c": cHello, "isr.c": cWhole}},
	{"Python beside hello world", "python3", ".", "isr.py", files{
		"main.py": "print('hello')\n", "isr.py": pyTwice + pyUse,
	}},
	{"another language beside hello world", "gcc", ".", "isr.c", files{"main.py": "print('hello')\n", "isr.c": cWhole}},
	{"two executables of a Makefile", "make", ".", "b", files{"Makefile": "all: a b\n", "a.c": cHello, "b.c": cWhole}},
	{"Java beside hello world and a test, misnamed", "javac", ".", "leader.java", files{
		"Main.java": javaHello, "leader.java": javaUse, "twice.java": javaTwice,
		"Check.java": "import org.junit.Test;\nclass Check { }\n",
	}},
	{"a package beside its tests", "python3", ".", "isr/__main__.py", files{
		"setup.py": "pass\n", "tests/test_a.py": "pass\n", "isr/__main__.py": "from isr.core import twice\n" + pyUse,
		"isr/core.py": pyTwice,
	}},
	{"a package in a folder", "python3", ".", "", files{
		"isr/__init__.py": "", "isr/__main__.py": "from .core import twice\n" + pyUse, "isr/core.py": pyTwice,
	}},
	{"a package itself", "python3", "isr", "", files{
		"isr/__main__.py": "from isr.core import twice\n" + pyUse, "isr/core.py": pyTwice,
	}},
	{"a file of a package", "python3", "isr/cli.py", "", files{
		"isr/__init__.py": "", "isr/cli.py": "from .core import twice\n" + pyUse, "isr/core.py": pyTwice,
	}},
	{"a file of a package, with a lazy import", "python3", "isr/cli.py", "", files{
		"isr/__init__.py": "", "isr/cli.py": "lazy from .core import twice\n" + pyUse, "isr/core.py": pyTwice,
	}},
	{"a module with a name that is not ASCII", "python3", "leader.py", "", files{
		"leader.py": "from zähler import twice\n" + pyUse, "zähler.py": pyTwice,
	}},
	{"an import of an import", "python3", "leader.py", "", files{
		"leader.py": "from a import twice\n" + pyUse, "a.py": "from m.b import (\n twice)\n", "m/b.py": pyTwice,
	}},
	{"a header with its source", "gcc", "src/leader.c", "", files{
		"src/leader.c": "#include \"t.h\"\n" + cUse, "include/t.h": "int twice(int);\n",
		"src/t.c": "int\ntwice(int n)\n{ return 2 * n; }\n", "src/old.c": cWhole,
	}},
	{"a class in another package", "javac", "a/Leader.java", "", files{
		"a/Leader.java": "package a;\nimport b.*;\n" + javaUse, "b/Twice.java": "package b;\n" + javaTwice,
		"a/Broken.java": "class {",
	}},
	{"a package of a Go module", "go", "cmd/x/main.go", "", files{
		"go.mod": "module m\n", "t/t.go": "package t\nfunc Of(n int) int { return 2 * n }\n",
		"cmd/x/main.go": "package main\nimport (\"fmt\"; \"m/t\")\n" + goUse,
	}},
	{"a Rust module", "rustc", "main.rs", "", files{
		"main.rs": "mod t;\n" + rustUse, "t/mod.rs": "pub const X: i32 = 20;\n",
	}},
	{"node_modules above", "node", "src/a.js", "", files{
		"src/a.js": "const {twice} = require('../b')\n" + jsUse, "b.js": "module.exports = require('t')\n",
		"node_modules/t/index.js": jsTwice,
	}},
	{"TypeScript that is newer than its build", "tsx", ".", "", files{
		"package.json": `{"main": "dist/isr.js"}`, "tsconfig.json": "{}", "dist/isr.js": "",
		"src/isr.ts": "const twice = (n: number) => 2 * n\n" + jsUse,
	}},
	{"require_relative", "ruby", "a.rb", "", files{
		"a.rb": "require_relative 'lib/t'\n" + rubyUse, "lib/t.rb": "def twice(n) 2 * n end\n",
	}},
	{"require from the working directory", "ruby", "a.rb", "", files{
		"a.rb": "require './t'\n" + rubyUse, "t.rb": "def twice(n) 2 * n end\n",
	}},
	{"a wrapper", "python3", "run.sh", "", files{
		"run.sh": "#!/bin/sh\nexec python3 a.py\n", "a.py": "from b import twice\n" + pyUse, "b.py": pyTwice,
	}},
	{"a wrapper that knows its folder", "python3", "run", "", files{
		"run": "#!/bin/sh\nexec python3 \"$(dirname \"$0\")/a.py\"\n", "a.py": pyTwice + pyUse,
	}},
	{"a wrapper as a command", "python3", "-- ./run.sh", "", files{
		"run.sh": "#!/bin/sh\nexec python3 a.py\n", "a.py": pyTwice + pyUse,
	}},
	{"a module as a command", "python3", "-- python3 -m a", "", files{
		"a.py": "from b import twice\n" + pyUse, "b.py": pyTwice,
	}},
	{"an argument that names a file", "python3", "-- python3 a.py n", "", files{
		"a.py": "import sys\n" + pythonMain("int(open('n').read()) if sys.argv[1] == 'n' else 0"), "n": rightLEO,
	}},
	{"AddressSanitizer", "make", ".", "", files{"Makefile": "CFLAGS = -fsanitize=address\na: a.c\n", "a.c": cWhole}},
}

func TestIntegrationProgramRunsHoweverItIsPackaged(t *testing.T) {
	tier.Integration(t)
	g, _ := newGrader(t)
	g.Suite = g.Suite.Only(func(c cases.Case) bool { return strings.HasSuffix(c.Name, "appends-add-up") })
	g.Toolchain.Tools, g.Options.ScoreOnly, g.Local = toolchain.NewTools(os.Getenv("PATH")), true, true
	g.Toolchain.CacheRoot = t.TempDir()
	runners := []runner.Runner{openRunner(t)}
	for _, test := range packagings {
		t.Run(test.why, func(t *testing.T) {
			needTools(t, test.tool)
			if test.tool == "go" {
				if err := toolchaintest.CopyGoLibrary(t.Context(), g.Toolchain.CacheRoot); err != nil {
					t.Fatal(err)
				}
			}
			t.Chdir(writeTree(t, test.files))
			submission := toolchain.Submission{Path: test.check}
			if command, ok := strings.CutPrefix(test.check, "-- "); ok {
				submission = toolchain.Submission{Command: strings.Fields(command)}
			}
			got, err := g.Grade(t.Context(), runners, submission, "ada", nil)
			if err != nil || got.Verdict != result.Accepted {
				t.Fatalf("got %s and the error %v; %+v", got.Verdict, err, got.Build)
			}
			chosen, _, _ := strings.Cut(strings.TrimPrefix(got.Chosen, "graded "), ";")
			if chosen != test.chosen {
				t.Errorf("chose %q, want %q", chosen, test.chosen)
			}
		})
	}
}

func TestIntegrationCompileErrorIsNotHiddenByAnOlderVersion(t *testing.T) {
	tier.Integration(t)
	got := folderGrader(t)(t, writeTree(t, files{"leader.c": cWhole + "}", "old.c": cWhole}), true)
	if got.Build == nil || got.Build.Output == "" {
		t.Errorf("got %s, want a compile error", got.Verdict)
	}
}
