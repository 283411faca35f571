package wording

import (
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestBuildNoteQuotesTheCause(t *testing.T) {
	const collect = "\ncollect2: error: ld returned 1 exit status\n"
	for want, output := range map[string]string{
		"multiple definition of `helper'": "/usr/bin/ld: /tmp/cc1.o: in function `helper':\nold.c:(.text+0x0): multiple definition of `helper'; first defined here" + collect,
		"undefined reference to `f'": "a.c: In function 'error':\na.c:2:5: warning: implicit declaration\n    2 | f(\"error: x\");\n" +
			"a.c:(.text+0x5): undefined reference to `f'" + collect,
		"cannot find -lfoo":            "cc -Werror -o main main.c -lfoo\n/usr/bin/ld: cannot find -lfoo: No such file" + collect + "make: *** [Makefile:2: main] Error 1",
		"/usr/bin/ld: a.o: bad file":   "cc -o main a.o\n/usr/bin/ld: a.o: bad file" + collect,
		"duplicate symbol '_helper'":   "duplicate symbol '_helper' in:\n    a.o\nclang: error: linker command failed with exit code 1",
		"undefined reference to `g'":   "error: linking with `cc` failed: exit status: 1\n  = note: " + strings.Repeat("folder/", 50) + "a.rs:(.text+0x1): undefined reference to `g'\nerror: aborting due to 1 previous error",
		"error[E0425]: cannot find":    "warning: unused variable: `error`\n --> a.rs:1:1\n1 | let error: u8;\nerror[E0425]: cannot find value `x`",
		"error.c:3:1: error: expected": "error.c: In function 'main':\nerror.c:3:1: error: expected ';'",
		"./main.go:5:2: undefined: x":  "# command-line-arguments\n./main.go:5:2: undefined: x",
		"SyntaxError: expected ':'":    "  File \"error.py\", line 1\n    except ValueError\n   ^\nSyntaxError: expected ':'",
		"Main.java:3: error: cannot":   "Note: Main.java uses unchecked operations.\nMain.java:3: error: cannot find symbol\n1 error",
		"a.cs(1,9): error CS1002":      "a.cs(1,2): warning CS0168: unused\na.cs(1,9): error CS1002: ; expected",
		"Global symbol":                "Global symbol \"$x\" requires explicit package name at a.pl line 2.\na.pl had compilation errors.",
		"make: *** No rule":            "cc -c a.c\nmake: *** No rule to make target 'b.o', needed by 'main'.  Stop.",
		"make: clang: No such file":    "clang a.c\nmake: clang: No such file or directory\nmake: *** [Makefile:2: main] Error 127",
		"collect2":                     collect,
	} {
		if got := BuildNote(&result.Build{Output: output}); !strings.Contains(got, want) {
			t.Errorf("got %q; want %q", got, want)
		}
	}
}

func TestBuildNoteDoesNotEndAtTheColonOfAnError(t *testing.T) {
	const first = "error: rustc 1.80.0 is not supported by the following package:"
	const second = "leader@0.1.0 requires rustc 1.100"
	for _, before := range []string{"", "     Locking 1 package\n"} {
		build := &result.Build{Command: "cargo build", Output: before + first + "\n  " + second + "\n\n"}
		if got, want := BuildNote(build), "does not build: "+first+" "+second; got != want {
			t.Errorf("got %q; want %q", got, want)
		}
	}
}
