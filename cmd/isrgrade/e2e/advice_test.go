package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
	"isrgrade/internal/suggest"
	"isrgrade/internal/testing/tier"
)

// suggestionsVariable names the file to which the binary under test appends its suggestions.
const suggestionsVariable = "ISRGRADE_TEST_SUGGESTIONS"

// A follower tries the commands that isrgrade suggests in the scripts.
type follower struct {
	tried   sync.Map     // the script's name and the kind of command
	reached sync.Map     // the places in the source whose suggestion was printed
	cpu     atomic.Int64 // the processor time of the suggested commands
}

type scriptCommand = func(*testscript.TestScript, bool, []string)

// around returns a command of the scripts that runs command, and then tries each suggestion in its output.
func (f *follower) around(command scriptCommand) scriptCommand {
	return func(ts *testscript.TestScript, negated bool, args []string) {
		scratch := ts.Getenv("WORK") + "-advice"
		ts.Check(os.Mkdir(scratch, 0o755))
		defer os.RemoveAll(scratch)
		log := filepath.Join(scratch, "log")
		ts.Check(os.WriteFile(log, nil, 0o666))
		ts.Setenv(suggestionsVariable, log)
		command(ts, negated, args)
		for _, s := range printedSuggestions(ts, log, ts.ReadFile("stdout")+ts.ReadFile("stderr")) {
			f.reached.Store(s.Place, true)
			// Commands that come from one place, and have the same flags, differ only in the names of students or cases.
			kind := fmt.Sprint(s.Place, regexp.MustCompile(` -\S+`).FindAllString(s.Text, -1))
			if tier.Exhaustive() {
				kind = s.Text
			}
			if _, isOld := f.tried.LoadOrStore(ts.Name()+" "+kind, s.IsComplete); !isOld {
				f.follow(ts, s, log, filepath.Join(scratch, "copy"))
			}
		}
	}
}

// printedSuggestions empties the log, and returns those of its suggestions that are in the output, which may wrap them.
func printedSuggestions(ts *testscript.TestScript, log, output string) (printed []suggest.Suggestion) {
	output = strings.Join(strings.Fields(output), " ")
	for line := range strings.Lines(ts.ReadFile(log)) {
		var s suggest.Suggestion
		ts.Check(json.Unmarshal([]byte(line), &s))
		if strings.Contains(output, s.Text) {
			printed = append(printed, s)
		}
	}
	ts.Check(os.Truncate(log, 0))
	return printed
}

// follow runs a complete command in a copy of the script's folder. Of an example, it checks the command and the flags.
func (f *follower) follow(ts *testscript.TestScript, s suggest.Suggestion, log, copied string) {
	work, line := ts.Getenv("WORK"), s.Text
	defer os.RemoveAll(copied)
	dir := strings.Replace(ts.MkAbs("."), work, copied, 1)
	if s.IsComplete {
		ts.Check(exec.Command("cp", "-a", work, copied).Run())
	} else {
		ts.Check(os.MkdirAll(dir, 0o755))
		line, _, _ = strings.Cut(line, " -- ")
		line = regexp.MustCompile(`\b[A-Z]+\b`).ReplaceAllString(line, "1") + " --help" // a word such as SEED needs a value
	}
	command := exec.Command("/bin/sh", "-c", strings.ReplaceAll(line, work, copied))
	command.Dir = dir
	command.Env = []string{
		"PATH=" + ts.Getenv("PATH"), "HOME=" + ts.Getenv("HOME"), "XDG_CACHE_HOME=" + filepath.Join(copied, "cache"),
		config.LocateTimeVariable + "=1ms", suggestionsVariable + "=" + log,
		"MOODLE_TOKEN=" + ts.Getenv("MOODLE_TOKEN"), "XDG_CONFIG_HOME=" + filepath.Join(copied, "config"),
	}
	output, _ := command.CombinedOutput()
	isRepeated := slices.Contains(printedSuggestions(ts, log, string(output)), s)
	f.cpu.Add(int64(command.ProcessState.UserTime() + command.ProcessState.SystemTime()))
	status := command.ProcessState.ExitCode()
	// Some scripts remove or break a compiler, so a judge error is not the suggestion's fault.
	if !slices.Contains([]int{exit.Passed, exit.Failed, exit.JudgeError}, status) || isRepeated {
		ts.Fatalf("%s suggests `%s`: status %d, same advice again: %t\n%s", s.Place, s.Text, status, isRepeated, output)
	}
}

// checkReached fails for each call of package suggest whose result no script has printed.
func (f *follower) checkReached(t *testing.T) {
	places := sourceLines(t, regexp.MustCompile(`suggest\.(Command|Example)\(`))
	for place := range places {
		if _, reached := f.reached.Load(place); !reached {
			t.Errorf("%s: no integration script prints this suggestion; add it to advice.txtar, or delete it", place)
		}
	}
	counts := map[any]int{}
	for _, isComplete := range f.tried.Range {
		counts[isComplete]++
	}
	t.Logf("%d places suggested %d commands and %d examples, which took %v of CPU time",
		len(places), counts[true], counts[false], time.Duration(f.cpu.Load()))
}

// A command's bare name, as in "the folder that isrgrade batch wrote", is no suggestion, and neither is the help.
func TestEverySuggestionComesFromPackageSuggest(t *testing.T) {
	names := strings.Join(commandPaths("", rootcmd.New(&console.Console{}).Commands), "|")
	suggestion := regexp.MustCompile(`^[^/]*".*(?:(: |as in |\\n  )isrgrade (` + names + `)\b|isrgrade (` + names + `) --)`)
	for place, line := range sourceLines(t, suggestion) {
		if !regexp.MustCompile(`"Example: |" {3,}isrgrade|// `).MatchString(line) {
			t.Errorf("%s: build this command with package suggest: %s", place, line)
		}
	}
}

// sourceLines returns the lines of the product's Go files that match a pattern, by their import path and number.
func sourceLines(t *testing.T, pattern *regexp.Regexp) map[string]string {
	found := map[string]string{}
	for _, top := range []string{"cases", "cmd", "grader", "internal", "reference", "runner"} {
		err := filepath.WalkDir(filepath.Join(root, top), func(name string, _ fs.DirEntry, err error) error {
			if filepath.Ext(name) != ".go" || regexp.MustCompile(`_test\.go$|\b(starters|testdata|measure)\b`).MatchString(name) {
				return err
			}
			text, err := os.ReadFile(name)
			for i, line := range bytes.Split(text, []byte("\n")) {
				if pattern.Match(line) {
					found[fmt.Sprint("isrgrade", strings.TrimPrefix(name, root), ":", i+1)] = string(line)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return found
}
