package journal

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

const journalFile = "journal.jsonl"

func openTestJournal(t *testing.T, path string) *Journal {
	t.Helper()
	j, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = j.Close() })
	return j
}

func testResult(id string, verdict result.Verdict) assessment.Assessment {
	return assessment.Assessment{
		Schema: result.Schema, ID: id, Program: id + ".py",
		Grade:    result.Grade{Verdict: verdict, Score: 4250, MaxScore: 10000},
		Mistakes: []result.Claim{},
		Cases:    []result.CaseResult{},
	}
}

// journalOf writes a journal of two lines and returns its path and text.
func journalOf(t *testing.T) (path, text string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), journalFile)
	j := openTestJournal(t, path)
	if err := errors.Join(j.Add("ada", Key{Content: "1"}, testResult("ada", result.Accepted)), j.Add("alan", Key{Content: "2"}, testResult("alan", result.WrongAnswer)), j.Close()); err != nil {
		t.Fatal(err)
	}
	written, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return path, string(written)
}

func TestAJournalReturnsWhatWasRecorded(t *testing.T) {
	path, _ := journalOf(t)
	j := openTestJournal(t, path)
	key, r, err := j.Read(j.ByID["ada"])
	if err != nil || key != (Key{Content: "1"}) || r.Score() != 4250 || r.Verdict != result.Accepted {
		t.Errorf("At = %+v, %+v, %v", key, r, err)
	}
	if !j.IsCurrent("ada", Key{Content: "1"}) || j.IsCurrent("ada", Key{Content: "2"}) || j.IsCurrent("grace", Key{Content: "1"}) {
		t.Error("IsCurrent must be true only for the recorded id and key")
	}
}

// A killed process can leave any prefix of its last line.
func TestATornLastLineIsDroppedAndTheRestKept(t *testing.T) {
	path, text := journalOf(t)
	first := strings.Index(text, "\n") + 1
	for length := first; length < len(text); length += 7 {
		if err := os.WriteFile(path, []byte(text[:length]), 0o600); err != nil {
			t.Fatal(err)
		}
		j, err := Open(path)
		if err != nil {
			t.Fatalf("cut after %d bytes: %v", length, err)
		}
		if len(j.ByID) != 1 || j.size != int64(first) {
			t.Fatalf("cut after %d bytes: %d lines are left, %d bytes; want 1, %d", length, len(j.ByID), j.size, first)
		}
		if err := errors.Join(j.Add("alan", Key{Content: "2"}, testResult("alan", result.WrongAnswer)), j.Close()); err != nil {
			t.Fatal(err)
		}
		if again, err := os.ReadFile(path); err != nil || string(again) != text {
			t.Fatalf("cut after %d bytes and added again, the journal differs from the undisturbed one", length)
		}
	}
}

func TestTrailingZerosFromAPowerFailureAreDropped(t *testing.T) {
	path, text := journalOf(t)
	if err := os.WriteFile(path, []byte(text+strings.Repeat("\x00", 4096)), 0o600); err != nil {
		t.Fatal(err)
	}
	if j := openTestJournal(t, path); len(j.ByID) != 2 {
		t.Errorf("%d lines are left; want 2", len(j.ByID))
	}
}

func TestAnEditedLineIsIgnoredAndReported(t *testing.T) {
	for _, test := range []struct {
		why   string
		spoil func(first, second string) string
		line  int
		id    string // the id in the edited line
		lost  string // the id whose result is discarded
	}{
		{"a score was edited", func(first, second string) string {
			return strings.Replace(first, `"score":42.5`, `"score":100`, 1) + second
		}, 1, "ada", "ada"},
		{"the last line was edited", func(first, second string) string {
			return first + strings.Replace(second, `"score":42.5`, `"score":100`, 1)
		}, 2, "alan", "alan"},
		{"the id was changed", func(first, second string) string {
			return first + strings.Replace(second, `"id":"alan"`, `"id":"ada"`, 1)
		}, 2, "ada", "ada"},
		{"the key was changed", func(first, second string) string {
			return strings.Replace(first, `"content":"1"`, `"content":"7"`, 1) + second
		}, 1, "ada", "ada"},
		{"the checksum is missing", func(first, second string) string {
			return first[:strings.LastIndex(first, `,"seal"`)] + "}\n" + second
		}, 1, "ada", "ada"},
		{"another line's checksum", func(first, second string) string {
			return first[:strings.LastIndex(first, `,"seal"`)] + second[strings.LastIndex(second, `,"seal"`):] + second
		}, 1, "ada", "ada"},
		{"invalid JSON", func(first, second string) string { return "{\"id\":\n" + first + second }, 1, "", ""},
	} {
		path, text := journalOf(t)
		first, second, _ := strings.Cut(text, "\n")
		if err := os.WriteFile(path, []byte(test.spoil(first+"\n", second)), 0o600); err != nil {
			t.Fatal(err)
		}
		j := openTestJournal(t, path)
		if len(j.Invalid) != 1 || j.Invalid[0].Line != test.line || j.Invalid[0].ID != test.id {
			t.Errorf("%s: Invalid is %+v; want line %d, about %q", test.why, j.Invalid, test.line, test.id)
		}
		for _, id := range []string{"ada", "alan"} {
			if _, accepted := j.ByID[id]; accepted != (id != test.lost) && test.why != "the id was changed" {
				t.Errorf("%s: the result of %s is accepted: %t", test.why, id, accepted)
			}
		}
		if _, accepted := j.ByID[test.lost]; accepted {
			t.Errorf("%s: the result of %s is accepted", test.why, test.lost)
		}
		if err := j.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAnInvalidLineIsNotReportedAfterRegrading(t *testing.T) {
	path, text := journalOf(t)
	if err := os.WriteFile(path, []byte(strings.Replace(text, `"score":42.5`, `"score":100`, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	j := openTestJournal(t, path)
	if err := errors.Join(j.Add("ada", Key{Content: "1"}, testResult("ada", result.Accepted)), j.Close()); err != nil {
		t.Fatal(err)
	}
	if again := openTestJournal(t, path); len(again.Invalid) != 0 || !again.IsCurrent("ada", Key{Content: "1"}) {
		t.Errorf("Invalid = %v, ada is current: %t; want none and true", again.Invalid, again.IsCurrent("ada", Key{Content: "1"}))
	}
}

func TestATornEndIsTruncatedBeforeAnythingIsAdded(t *testing.T) {
	path, text := journalOf(t)
	if err := os.WriteFile(path, []byte(text+`{"id":"emmy","key"`), 0o600); err != nil {
		t.Fatal(err)
	}
	openTestJournal(t, path)
	if now, err := os.ReadFile(path); err != nil || string(now) != text {
		t.Errorf("the journal has %d bytes after it was opened; want the %d of its whole lines (%v)", len(now), len(text), err)
	}
}

func TestAResultCountsOnlyWhenItsLineIsOnTheDisk(t *testing.T) {
	path, text := journalOf(t)
	j := openTestJournal(t, path)
	full, synced := errors.New("the disk is full"), 0
	j.sync = func() error {
		synced++
		if now, err := os.ReadFile(path); err != nil || len(now) <= len(text) {
			t.Errorf("the line was not written before the sync: %d bytes, %v", len(now), err)
		}
		return full
	}
	if err := j.Add("emmy", Key{Content: "3"}, testResult("emmy", result.Accepted)); !errors.Is(err, full) || synced != 1 {
		t.Errorf("Add returned %v after %d syncs; want the disk's error after one", err, synced)
	}
	if j.IsCurrent("emmy", Key{Content: "3"}) {
		t.Error("the result counts although it may be lost")
	}
}

func TestTwoRunsCannotShareAJournal(t *testing.T) {
	path, _ := journalOf(t)
	openTestJournal(t, path)
	if _, err := Open(path); !errors.Is(err, ErrBusy) {
		t.Errorf("the second Open returned %v; want ErrBusy", err)
	}
	if _, err := OpenReadOnly(path); !errors.Is(err, ErrBusy) {
		t.Errorf("OpenReadOnly returned %v; want ErrBusy", err)
	}
}

func TestAJudgeErrorIsRecordedButNeverCurrent(t *testing.T) {
	path := filepath.Join(t.TempDir(), journalFile)
	j := openTestJournal(t, path)
	if err := j.Add("ada", Key{}, testResult("ada", result.JudgeError)); err != nil {
		t.Fatal(err)
	}
	if _, reusable := j.ByRunDigest[(Key{}).RunDigest()]; reusable || j.IsCurrent("ada", Key{}) {
		t.Error("a judge_error would be used again")
	}
}

func TestALaterLineCountsInsteadOfAnEarlierOne(t *testing.T) {
	path, _ := journalOf(t)
	j := openTestJournal(t, path)
	if err := errors.Join(j.Add("ada", Key{Content: "3"}, testResult("ada", result.WrongAnswer)), j.Close()); err != nil {
		t.Fatal(err)
	}
	again := openTestJournal(t, path)
	if again.IsCurrent("ada", Key{Content: "1"}) || !again.IsCurrent("ada", Key{Content: "3"}) {
		t.Error("the earlier line still counts")
	}
}

func FuzzNoLineIsAcceptedWithoutAChecksum(f *testing.F) {
	f.Add([]byte(`{"id":"a","key":{},"result":{"verdict":"accepted"}}` + "\n"))
	f.Add([]byte("{\n{}\n\x00"))
	f.Fuzz(func(t *testing.T, text []byte) {
		path := filepath.Join(t.TempDir(), journalFile)
		if err := os.WriteFile(path, text, 0o600); err != nil {
			t.Fatal(err)
		}
		j, err := Open(path)
		if err != nil {
			t.Fatal(err)
		}
		if len(j.ByID) > 0 && !bytes.Contains(text, []byte(`"seal":"`)) {
			t.Fatal("a record without a checksum was accepted")
		}
		_ = j.Close()
	})
}

// The default sync functions reach the operating system: they fail for a closed file and for a
// folder that cannot be synced.
func TestAJournalSyncsItsFile(t *testing.T) {
	path, _ := journalOf(t)
	j, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(j.sync(), j.Close()); err != nil {
		t.Fatal(err)
	}
	if err := j.sync(); !errors.Is(err, os.ErrClosed) {
		t.Errorf("sync of a closed journal returned %v, want ErrClosed", err)
	}
	if err := osfile.SyncFolder(t.TempDir()); err != nil {
		t.Error(err)
	}
	if err := osfile.SyncFolder("/proc"); err == nil && runtime.GOOS == "linux" {
		t.Error("osfile.SyncFolder of /proc succeeded, want an error")
	}
}

// Unless its folder is synced, a new journal can be lost in a power failure.
func TestOpenFailsIfTheFolderCannotBeSynced(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs a folder that cannot be synced, which Linux has in /proc")
	}
	path, _ := journalOf(t)
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	j := newJournal("/proc/"+journalFile, file)
	if err := j.prepare(); err == nil {
		t.Error("a journal was opened although its folder was not synced")
	}
}
