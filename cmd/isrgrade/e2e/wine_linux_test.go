package e2e

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"isrgrade/internal/testing/tier"
)

const mingw = "x86_64-w64-mingw32-gcc"

// processPrng is the one function of bcryptprimitives.dll that Go needs and Wine 8 lacks.
const processPrng = `#include <windows.h>
BOOLEAN NTAPI SystemFunction036(PVOID, ULONG);
__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE data, SIZE_T size) { return SystemFunction036(data, size); }
`

// posix stands in for the two functions of the sample programs that MinGW lacks.
const posix = `#include <stdio.h>
#include <stdlib.h>
#define alarm(seconds) 0
#define getline(line, size, in) (fgets(*(line) = realloc(*(line), 4096), 4096, in) != NULL)
`

// holdDesktop keeps the desktop open, as it is on Windows. Wine would otherwise start one for each JVM, which can take ten seconds.
const holdDesktop = `#include <windows.h>
int main(void) { GetDesktopWindow(); Sleep(INFINITE); }
`

// wine is a new Wine prefix and a working directory with isrgrade.exe.
type wine struct {
	dir, prefix, repository string
	env                     []string
}

func newWine(t *testing.T) wine {
	for _, tool := range []string{"wine", "wineserver", mingw} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("no %s; on Debian, install wine, wine64 and gcc-mingw-w64-x86-64-win32", tool)
		}
	}
	repository, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	prefix := t.TempDir()
	w := wine{dir: t.TempDir(), prefix: prefix, repository: repository, env: append(os.Environ(),
		"WINEPREFIX="+prefix, "WINEDEBUG=-all", "WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe,winedbg.exe=",
		"DISPLAY=", "MSYSTEM=", "GOOS=windows", "GOARCH=amd64", "CGO_ENABLED=0")}
	w.must(t, "go", "build", "-C", repository, "-trimpath", "-o", filepath.Join(w.dir, "isrgrade.exe"), "./cmd/isrgrade")
	t.Cleanup(func() { // ends the processes of this prefix only
		w.run(t, "wineserver", "-k")
		w.run(t, "wineserver", "-w")
	})
	w.must(t, "wineserver", "-p60") // or each command would boot the prefix again
	w.must(t, "wine", "wineboot", "--init")
	w.must(t, "wine", "winecfg", "-v", "win10")
	dll := filepath.Join(prefix, "drive_c/windows/system32/bcryptprimitives.dll")
	if _, err := os.Stat(dll); err != nil {
		w.write(t, "prng.c", processPrng)
		w.must(t, mingw, "-shared", "-o", dll, "prng.c", "-ladvapi32")
	}
	return w
}

// run collects output in a file: Wine's services would keep a pipe open.
func (w wine) run(t *testing.T, words ...string) (status int, output string) {
	t.Helper()
	file, err := os.CreateTemp(w.dir, "output")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	command := exec.Command(words[0], words[1:]...)
	command.Dir, command.Env, command.Stdout, command.Stderr = w.dir, w.env, file, file
	if err := command.Run(); command.ProcessState == nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(file.Name())
	if err != nil {
		t.Fatal(err)
	}
	return command.ProcessState.ExitCode(), string(bytes.TrimSpace(text))
}

func (w wine) must(t *testing.T, words ...string) string {
	t.Helper()
	status, output := w.run(t, words...)
	if status != 0 {
		t.Fatalf("%v: exit status %d\n%s", words, status, output)
	}
	return output
}

func (w wine) write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(w.dir, name), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// isrgrade runs isrgrade.exe, and checks its exit status and a part of its output.
func (w wine) isrgrade(t *testing.T, args string, wantStatus int, want string) string {
	t.Helper()
	status, output := w.run(t, append([]string{"wine", "isrgrade.exe"}, strings.Fields(args)...)...)
	if status != wantStatus || !strings.Contains(output, want) {
		t.Errorf("isrgrade %s: exit status %d; want %d and %q in:\n%s", args, status, wantStatus, want, output)
	}
	return output
}

func TestIntegrationWindowsUnderWine(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	w := newWine(t)
	w.write(t, "posix.h", posix)
	for name, source := range map[string]string{
		"right.exe":  "accepted/leader.c",
		"wrong.exe":  "wrong_answer/shrink-at-limit.c",
		"loop.exe":   "time_limit_exceeded/never-leaves-the-loop.c",
		"memory.exe": "memory_limit_exceeded/keeps-everything.c",
		"crash.exe":  "run_time_error/null-pointer.c",
	} {
		w.must(t, mingw, "-include", "posix.h", "-o", name, filepath.Join(w.repository, "submissions/isr", source))
	}
	const oneCase = "check --case exactly-lag-max --format json "

	t.Run("a right program, whose lines end with CRLF", func(t *testing.T) {
		output := w.isrgrade(t, oneCase+`.\right.exe`, 0, `"verdict": "accepted"`)
		if strings.Contains(output, "lines end with") {
			t.Errorf("CRLF is noted:\n%s", output)
		}
	})
	t.Run("a wrong program, named without .exe", func(t *testing.T) {
		w.isrgrade(t, oneCase+"-- ./wrong", 1, `"verdict": "wrong_answer"`)
	})
	t.Run("an endless loop", func(t *testing.T) {
		t.Parallel() // it takes 15 s of wall-clock time
		w.isrgrade(t, oneCase+"--timeout 200ms loop.exe", 1, `"verdict": "time_limit_exceeded"`)
	})
	t.Run("the memory limit and a crash", func(t *testing.T) {
		t.Parallel()
		w.isrgrade(t, oneCase+"memory.exe", 1, `"verdict": "memory_limit_exceeded"`)
		w.isrgrade(t, oneCase+"crash.exe", 1, "SIGSEGV")
	})
	t.Run("a trace in UTF-16", func(t *testing.T) {
		trace := w.must(t, "wine", "isrgrade.exe", "cases", "--input", "exactly-lag-max")
		saved, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(trace, "\n", "\r\n"))
		if err != nil {
			t.Fatal(err)
		}
		w.write(t, "trace.txt", saved)
		w.isrgrade(t, "expect trace.txt", 0, w.must(t, "wine", "isrgrade.exe", "expect", "exactly-lag-max"))
	})
	t.Run("batch needs --confine", func(t *testing.T) {
		if err := os.Mkdir(filepath.Join(w.dir, "class"), 0o755); err != nil {
			t.Fatal(err)
		}
		w.must(t, "cp", "right.exe", "class")
		w.isrgrade(t, "batch --output graded class", 2, "cannot confine programs on Windows")
	})
}

// This test uses the Windows builds of each language's tools, as a user whose name is in no single code page. Java takes
// over a second to start under Wine, so the programs are graded on a few cases only.
func TestIntegrationLanguagesUnderWine(t *testing.T) {
	tier.Integration(t)
	tools := os.Getenv("ISRGRADE_WINE_TOOLS")
	if tools == "" {
		t.Skip("runs in `make integration-wine`")
	}
	w := newWine(t)
	w.write(t, "desktop.c", holdDesktop)
	w.must(t, mingw, "-mwindows", "-o", "desktop.exe", "desktop.c")
	w.must(t, "wine", "start", "desktop.exe")
	w.must(t, "cp", "-R", filepath.Join(w.repository, "cases/isr/3-shrink"), "cases")
	const temp = "users/Żaneta 王/Temp"
	if err := errors.Join(os.Symlink(tools, filepath.Join(w.prefix, "drive_c/tools")), os.MkdirAll(filepath.Join(w.prefix, "drive_c", temp), 0o755)); err != nil {
		t.Fatal(err)
	}
	w.env = append(slices.Clip(w.env), `WINEPATH=C:\tools;C:\tools\Library\lib\jvm\bin;C:\tools\Library\mingw-w64\bin`, "LC_ALL=C.UTF-8", "ISRGRADE_LOCATE_WAIT=15m", withSearch)
	for _, name := range []string{"TEMP", "TMP"} {
		w.must(t, "wine", "reg", "add", `HKCU\Environment`, "/f", "/v", name, "/d", `C:\`+strings.ReplaceAll(temp, "/", `\`))
	}
	const oneCase = "check --cases cases --case exactly-lag-max "
	for _, test := range []struct{ file, right, wrong string }{
		{"Leader.java", "> partition.lagMax", ">= partition.lagMax"},
		{"leader.py", "> self.lag_max", ">= self.lag_max"},
		{"leader.js", "<= lagMax", "< lagMax"},
		{"leader.c", "> lag_max", ">= lag_max"},
	} {
		t.Run(test.file, func(t *testing.T) {
			t.Parallel()
			source, err := os.ReadFile(filepath.Join(w.repository, "submissions/isr/accepted", test.file))
			if err != nil {
				t.Fatal(err)
			}
			// MinGW has no getline.
			right := strings.NewReplacer("\n", "\r\n", "getline(&line, &capacity, stdin) ", "(fgets(line = realloc(line, 4096), 4096, stdin) ? 1 : -1) ").Replace(string(source))
			w.write(t, test.file, right)
			w.isrgrade(t, oneCase+"--format json "+test.file, 0, `"verdict": "accepted"`)
			before, after, _ := strings.Cut(right, test.right)
			w.write(t, test.file, before+test.wrong+after)
			output := w.isrgrade(t, oneCase+"--debug "+test.file, 1, fmt.Sprintf("Where it is wrong: %s:%d", test.file, 1+strings.Count(before, "\n")))
			if regexp.MustCompile(`from="shared build"|from=screener|screener ended="exited, exit code 1`).MatchString(output) {
				t.Errorf("the edits did not share a build and a runtime:\n%s", output)
			}
			if !strings.Contains(output, "at the limit (shrink-at-limit)") {
				t.Errorf("the mistake is not named:\n%s", output)
			}
		})
	}
	t.Run("warm runs", func(t *testing.T) { checkWarmRuns(t, w) }) // before the parallel tests start their processes
	t.Run("habits of other systems", func(t *testing.T) { checkPortability(t, w) })
	t.Run("dormant Python", func(t *testing.T) {
		t.Parallel()
		w.write(t, "dormant.py", "import sys\nfor line in sys.stdin:\n    if 1 > 1:\n        open('C:/victim', 'w')\nprint('t=0 LEO=0 HW=0 ISR=1 WRITES=OK')\n")
		w.isrgrade(t, oneCase+"--debug dormant.py", 1, "trying edits took")
		if _, err := os.Stat(filepath.Join(w.prefix, "drive_c/victim")); err == nil {
			t.Error("an edited program has written the file")
		}
	})
}

// checkPortability checks programs that would behave differently on Linux.
func checkPortability(t *testing.T, w wine) {
	w.env = append(slices.Clip(w.env), "ISRGRADE_LOCATE_WAIT=1ms")
	w.write(t, "one.trace", "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1\nt=0 STATUS\n")
	w.write(t, "Reply.js", `console.log("t=0 LEO=0 HW=0 ISR=1 WRITES=OK");`)
	const read = `require("fs").readFileSync`
	for _, test := range []struct {
		file, source, want string
		status             int
	}{
		{"helper.js", `require("./reply");`, "but the name is Reply.js", 0},
		{"device.js", read + `("/dev/stdin");`, "Windows has no /dev/stdin. Use fs.readFileSync(0", 1},
		{"eol.js", `if (` + read + `(0, "utf8").includes(require("os").EOL)) require("./Reply");`, "other line ends", 1},
		{"Text.java", `class Text { public static void main(String[] a) { System.out.println("\u2192"); } }`, "→", 1},
	} {
		w.write(t, test.file, test.source)
		w.isrgrade(t, "check --cases one.trace --fail-fast "+test.file, test.status, test.want)
	}

	w.must(t, "mkdir", "-p", filepath.Join(w.prefix, "drive_c/users/Żaneta 王/Local"))
	const check = `set LOCALAPPDATA=C:\users\Żaneta 王\Local&& isrgrade.exe check --cases few --fail-fast --debug `
	w.write(t, "Same.java", `class Same { public static void main(String[] a) {
		System.out.println("t=0 LEO=0 HW=0 ISR=1 WRITES=OK"); } }`)
	_, log := w.run(t, "wine", "cmd", "/c", check+"Same.java")
	if !strings.Contains(log, "start warm driver") || strings.Contains(log, `from="warm run`) {
		t.Errorf("with a cache outside the code page, the runs were not warm:\n%s", log)
	}
}

// checkWarmRuns checks that warm and fresh runs give the same points, that an endless loop is stopped, and that no process is left.
func checkWarmRuns(t *testing.T, w wine) {
	w.env = append(slices.Clip(w.env), "ISRGRADE_LOCATE_WAIT=1ms")
	w.must(t, "mkdir", "few")
	// The programs are right on all cases but the last, which is also the only one on which they may loop.
	for i, leader := range []int{1, 1, 1, 1, 77} {
		w.write(t, fmt.Sprintf("few/%d.trace", i), fmt.Sprintf("LAG_MAX %d\nMIN_ISR 1\nREPLICAS %d\nt=0 STATUS\n", i, leader))
	}
	const answer = `"t=0 LEO=0 HW=0 ISR=1 WRITES=OK"`
	t.Run("each language", func(t *testing.T) {
		for file, source := range map[string]string{
			"One.java": `class One { public static void main(String[] a) throws Exception {
				if (new String(System.in.readAllBytes()).contains("77")) { LOOP } System.out.println(` + answer + "); } }",
			"one.js": `if (require("fs").readFileSync(0, "utf8").includes("77")) { LOOP } console.log(` + answer + ");",
		} {
			t.Run(file, func(t *testing.T) {
				t.Parallel()
				const check = "check --cases few --fail-fast --format json "
				w.write(t, file, strings.Replace(source, "LOOP", "", 1))
				w.isrgrade(t, check+"--fresh "+file, 1, `"score": 80,`)
				log := w.isrgrade(t, check+"--debug "+file, 1, `"score": 80,`)
				if !strings.Contains(log, "start warm driver") || strings.Contains(log, `from="warm run`) {
					t.Errorf("the runs were not warm:\n%s", log)
				}
				w.write(t, file, strings.Replace(source, "LOOP", "while (true) {}", 1))
				log = w.isrgrade(t, check+"--debug --timeout 1s "+file, 1, "time_limit_exceeded")
				checkContains(t, log, "start warm driver", `from="warm run`)
			})
		}
	})
	running := w.must(t, "wine", "wmic", "process", "get", "name")
	running = strings.ReplaceAll(running, "\x00", "") // it is in UTF-16
	if !strings.Contains(running, "wmic.exe") || strings.Contains(running, "java.exe") || strings.Contains(running, "node.exe") {
		t.Errorf("want no program among these processes:\n%s", running)
	}
}
