package sourceline

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// crashFolder creates a program folder whose source files have three lines each, and
// symlinks in it that point to a file outside.
func crashFolder(t testing.TB) (folder string, programFiles []string) {
	t.Helper()
	folder = filepath.Join(t.TempDir(), "src")
	programFiles = []string{"main.py", "log.py", "Main.java", "src/a/Log.java", "src/b/Log.java", "main.go", "scan.go", "log/log.go", "main.js", "a b.mjs", "src/main.rs"}
	files := map[string]string{"go.mod": "module example.org/hw\n"}
	for _, name := range append(programFiles, "../secret.py", "node_modules/x/index.js") {
		files[name] = "one\r\ntwo\r\nthree\r\n"
	}
	for name, text := range files {
		file := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	// Without symlink support these files are simply missing, which has the same result.
	_ = os.Symlink("../secret.py", filepath.Join(folder, "link.py"))
	_ = os.Symlink("..", filepath.Join(folder, "up"))
	return folder, append(programFiles, "go.mod")
}

// stackTraces maps standard error, with DIR for the folder, to the location wanted.
func stackTraces() map[string]string {
	return map[string]string{
		"Traceback (most recent call last):\n  File \"DIR/main.py\", line 3, in <module>\n  File \"DIR/log.py\", line 2, in f\n  File \"/usr/lib/main.py\", line 1, in g\nKeyError: 1": "log.py:2 two",

		"Exception in thread \"main\" E\n\tat java.base/java.util.Main.get(Main.java:1)\n\tat b.Log$Entry.<init>(Log.java:2)\n\tat Main.main(Main.java:3)": "src/b/Log.java:2 two",
		"E\n\tat Main.main(Main.java:3)\nCaused by: F\n\tat Main.read(Main.java:1)\n\t... 1 more":                                                          "Main.java:1 one",

		"panic: x\n\ngoroutine 1 [running]:\nbufio.f()\n\tbufio/scan.go:1 +0x1\nmain.f(...)\n\t./main.go:2\nmain.main()\n\t./main.go:3 +0x1d": "main.go:2 two",
		"goroutine 1 [running]:\nexample.org/hw/log.F()\n\texample.org/hw/log/log.go:3 +0x1d":                                                 "log/log.go:3 three",

		"TypeError: x\n    at f (DIR/node_modules/x/index.js:1:1)\n    at g (DIR/main.js:2:9)\n    at DIR/main.js:3:1": "main.js:2 two",
		"Error: x\n    at file://DIR/a%20b.mjs:3:1 {":                                                                  "a b.mjs:3 three",
		"DIR/main.js:1\nthrow 1\n^\n1":                                                                                 "main.js:1 one",

		"thread 'main' panicked at src/main.rs:2:5:\nindex out of bounds": "src/main.rs:2 two",
		"thread 'main' panicked at 'oh, no', src/main.rs:3:5":             "src/main.rs:3 three",

		`  File "DIR/../secret.py", line 1`:               "",
		`  File "../secret.py", line 1`:                   "",
		`  File "DIR/link.py", line 1`:                    "",
		`  File "DIR/up/secret.py", line 1`:               "",
		`  File "DIR/log", line 1`:                        "",
		`  File "DIR/main.py", line 0`:                    "",
		`  File "DIR/main.py", line 4`:                    "",
		`  File "DIR/main.py", line 99999999999999999999`: "",
	}
}

func TestCrashFindsInnermostOwnFrame(t *testing.T) {
	folder, _ := crashFolder(t)
	for stderr, want := range stackTraces() {
		got := ""
		if location, found := FirstProgramLine(folder, AnyStack(strings.ReplaceAll(stderr, "DIR", folder))...); found {
			got = fmt.Sprintf("%s:%d %s", location.File, location.Number, location.Text)
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", stderr, got, want)
		}
	}
}

func FuzzCrash(f *testing.F) {
	folder, programFiles := crashFolder(f)
	for stderr := range stackTraces() {
		f.Add(stderr)
	}
	f.Fuzz(func(t *testing.T, stderr string) {
		got, found := FirstProgramLine(folder, AnyStack(strings.ReplaceAll(stderr, "DIR", folder))...)
		if found && (!slices.Contains(programFiles, got.File) || got.Number < 1 || got.Number > 3) {
			t.Errorf("%+v is not a line of the program", got)
		}
	})
}

func TestMentionsLeavesOutTheBracketOfMake(t *testing.T) {
	if got := Mentions("make: *** [Makefile:4: obj/main.o] Error 1"); len(got) != 1 || got[0] != (Frame{"Makefile", 4}) {
		t.Errorf("got %v, want Makefile:4", got)
	}
}

func TestAFileNameIsReadWhole(t *testing.T) {
	for _, test := range []struct {
		parse      StackFormat
		text, file string
	}{
		{Mentions, "leader (1).c: In function 'main':\nleader (1).c:7:2: error: expected ';'", "leader (1).c"},
		{Mentions, "In file included from my leader.c:7:\nisr.h:2:1: error: x", "my leader.c"},
		{Mentions, "My Leader.java:7: error: ';' expected", "My Leader.java"},
		{Mentions, "# leader\n./my leader.go:7:2: undefined: x", "./my leader.go"},
		{Mentions, "error: expected `;`\n --> my leader.rs:7:2\n", "my leader.rs"},
		{Mentions, "luac5.4: my leader.lua:7: unexpected symbol", "my leader.lua"},
		{Mentions, "my leader.js:7\r\nlet let\r\n", "my leader.js"},
		{Mentions, "    at main (/src/leader.js:7:2)", "/src/leader.js"},
		{Mentions, "make: *** [rules.mk:7: all] Error 1", "rules.mk"},
		{JavaStack, "\tat Main.main(Leader (1).java:7)", "Leader (1).java"},
		{NodeStack, "    at /src/leader (1).js:7:2", "/src/leader (1).js"},
		{NodeStack, "    at main (/src/leader (1).js:7:2)", "/src/leader (1).js"},
	} {
		if got := test.parse(test.text); len(got) == 0 || got[0] != (Frame{test.file, 7}) {
			t.Errorf("%q gives %v, want %s:7", test.text, got, test.file)
		}
	}
}
