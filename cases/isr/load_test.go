package isr_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
)

const (
	goodCase = "# Fine.\n" + head + "t=0 APPEND 4\nt=1 STATUS\n> t=1 LEO=4 HW=0 ISR=5,6,7 WRITES=OK\n"
	badReply = "# Wrong HW.\n" + head + "t=0 APPEND 4\nt=1 STATUS\n> t=1 LEO=4 HW=4 ISR=5,6,7 WRITES=OK\n"
)

// writeFiles writes the files into a new temporary folder and returns its path.
func writeFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	folder := t.TempDir()
	for name, text := range files {
		file := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

func TestLoadReturnsAFoldersCasesSortedByName(t *testing.T) {
	folder := writeFiles(t, map[string]string{
		"3-shrink/mine.trace": goodCase,
		"more/deep/one.txt":   goodCase,
		"top":                 goodCase,
		"README.md":           "no trace",
		".hidden":             "no trace",
	})
	found, err := track.Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	want := []struct{ name, stage string }{
		{"3-shrink/mine", "3-shrink"},
		{"more/deep/one", cases.OwnStage},
		{"top", cases.OwnStage},
	}
	if len(found) != len(want) {
		t.Fatalf("%d cases, want %d", len(found), len(want))
	}
	for i, tc := range found {
		if tc.Name != want[i].name || tc.Stage != want[i].stage || tc.Trace.Title() != "Fine." {
			t.Errorf("case %d is %s in stage %s, want %s in %s", i, tc.Name, tc.Stage, want[i].name, want[i].stage)
		}
	}
}

func TestLoadReadsASingleFile(t *testing.T) {
	found, err := track.Load(filepath.Join(writeFiles(t, map[string]string{"mine.trace": goodCase}), "mine.trace"))
	if err != nil || len(found) != 1 || found[0].Name != "mine" || found[0].Stage != cases.OwnStage {
		t.Errorf("found %+v, %v", found, err)
	}
}

func TestLoadRejectsAWrongReply(t *testing.T) {
	folder := writeFiles(t, map[string]string{"wrong.trace": badReply})
	file := filepath.Join(folder, "wrong.trace")
	for _, name := range []string{folder, file} {
		found, err := track.Load(name)
		problems, _ := errors.AsType[cases.Problems](err) // without the lines of advice
		checkSyntaxError(t, problems, file, 7, `the reference says "t=1 LEO=4 HW=0 ISR=5,6,7 WRITES=OK"`)
		if found != nil {
			t.Errorf("Load returned a case with a wrong reply")
		}
	}
}

// Reporting several problems lets an author fix them in one pass; ten lines fit on a screen.
func TestLoadReportsUpToTenProblemsWithTheirFiles(t *testing.T) {
	files := map[string]string{"a.trace": badReply, "b/b.trace": "LAG_MAX\n", "c.trace": goodCase, "d.trace": badReply}
	folder := writeFiles(t, files)
	_, err := track.Load(folder)
	if err == nil {
		t.Fatal("Load accepted broken files")
	}
	lines := strings.Split(err.Error(), "\n")
	var where []string
	for _, line := range lines {
		name, _, _ := strings.Cut(strings.TrimPrefix(line, folder+"/"), " ")
		where = append(where, name)
	}
	if want := []string{"a.trace:7:", "b/b.trace:1:", "d.trace:7:"}; !slices.Equal(where, want) {
		t.Errorf("problems reported at %v, want %v:\n%v", where, want, err)
	}
	for i := range 12 {
		files[fmt.Sprintf("e%d.trace", i)] = badReply
	}
	if _, err = track.Load(writeFiles(t, files)); strings.Count(err.Error(), "\n") != 10 || !strings.HasSuffix(err.Error(), "\nand 5 more errors") {
		t.Errorf("want 10 of the 15 problems reported, and the others counted:\n%v", err)
	}
}

func TestParseCountsTheProblemsThatItDoesNotShow(t *testing.T) {
	for lines, want := range map[int]string{10: "", 11: "and 1 more error", 25: "and 15 more errors", 5000: "and at least 990 more errors"} {
		_, err := track.Parse("a", []byte("LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1\n"+strings.Repeat("t=1 NOTHING\n", lines)))
		if got := strings.Join(strings.Split(err.Error(), "\n")[10:], "\n"); got != want {
			t.Errorf("%d wrong lines: the tenth error is followed by %q, want %q", lines, got, want)
		}
	}
}

func TestLoadSaysWhatIsMissingOrAmbiguous(t *testing.T) {
	for _, row := range []struct {
		reason   string
		name     string
		wantText string
	}{
		{"no such file", filepath.Join(t.TempDir(), "absent"), "read the cases"},
		{"an empty folder", t.TempDir(), "no trace file in this folder"},
		{"two files of one name", writeFiles(t, map[string]string{"a.trace": goodCase, "a.txt": goodCase}), "two case files are named a"},
		{"a malformed file deep inside", writeFiles(t, map[string]string{"x/y.trace": "LAG_MAX\n"}), "x/y.trace:1: LAG_MAX is"},
	} {
		found, err := track.Load(row.name)
		if err == nil || !strings.Contains(err.Error(), row.wantText) {
			t.Errorf("%s: the error is %v, want one that says %q", row.reason, err, row.wantText)
		}
		if found != nil {
			t.Errorf("%s: Load returned cases despite the error", row.reason)
		}
	}
}

func TestWithRepliesReplacesEveryReplyAndLeavesItsTraceAlone(t *testing.T) {
	trace, err := track.Parse("wrong.trace", []byte(badReply))
	if err != nil {
		t.Fatal(err)
	}
	filled := trace.WithReplies().String()
	if want := strings.Replace(badReply, "HW=4", "HW=0", 1); filled != want {
		t.Errorf("filled in:\n%s\nwant:\n%s", filled, want)
	}
	if trace.String() != badReply {
		t.Errorf("the trace itself has changed to\n%s", trace)
	}
}

func TestLoadExplainsTheLayoutsOfOtherJudges(t *testing.T) {
	const reply = "t=1 LEO=4 HW=0 ISR=5,6,7 WRITES=OK\n"
	for in, out := range map[string]string{
		"input1.txt": "output1.txt", "in1.txt": "out1.txt", "01": "01.a", "input/1.txt": "output/1.txt",
		"in/1.in": "out/1.out", "1.dat": "1.ans", "1.in": "1.sol", "1.IN": "1.OUT", "1/stdin": "1/stdout",
		"test_1.txt": "expected_output_1.txt", "timeout.in.txt": "timeout.out.txt",
	} {
		_, err := track.Load(writeFiles(t, map[string]string{in: goodCase, out: reply}))
		if !strings.Contains(fmt.Sprint(err), out+" seems to be the output for "+in+"; ") {
			t.Errorf("%s and %s: %v", in, out, err)
		}
	}
	for _, files := range []map[string]string{
		{"in.txt": goodCase, "out.txt": head + "t=0 STATSU\n"},
		{"1.in": goodCase, "1.out": "wrong\n"},
	} {
		if _, err := track.Load(writeFiles(t, files)); !errors.As(err, new(cases.Problems)) {
			t.Errorf("the faulty line of %q is not reported: %v", files, err)
		}
	}
	kattis := map[string]string{"1.in": goodCase, "1.ans": reply, "1.desc": "Easy.", "testdata.yaml": "on_reject: break"}
	if found, err := track.Load(writeFiles(t, kattis)); err != nil || len(found) != 1 {
		t.Errorf("the folder for Kattis has %d cases: %v", len(found), err)
	}
}

func TestLoadSaysToUnpackAnArchive(t *testing.T) {
	for _, name := range []string{"a.ZIP", "a.tar", "a.tar.gz", "a.7z"} {
		folder := writeFiles(t, map[string]string{name: "\x00"})
		for _, given := range []string{folder, filepath.Join(folder, name)} {
			if _, err := track.Load(given); !strings.Contains(fmt.Sprint(err), name+" is an archive; unpack it") {
				t.Errorf("%s: %v", given, err)
			}
		}
	}
}
