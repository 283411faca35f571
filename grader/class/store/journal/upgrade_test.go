package journal

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// firstReleaseLine has no checksum, no weights and no track.
const firstReleaseLine = `{"id":"ada","key":{"suite":"old","grader":"g"},"result":{"verdict":"accepted"}}`

func journalWithLines(t *testing.T, lines ...string) *Journal {
	t.Helper()
	path := filepath.Join(t.TempDir(), journalFile)
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return openTestJournal(t, path)
}

func edited(old, text string) string { return strings.Replace(firstReleaseLine, old, text, 1) }

func sealed(line string) string { return string(WithChecksum([]byte(line))) }

func TestOnlyTheFirstReleasesLinesCountWithoutAChecksum(t *testing.T) {
	ben := edited("ada", "ben")
	for _, test := range []struct {
		name   string
		lines  []string
		counts bool
	}{
		{"the first release wrote it", []string{ben, firstReleaseLine, sealed(ben)}, true},
		{"it follows a later release's line", []string{sealed(ben), firstReleaseLine}, false},
		{"it has weights", []string{edited(`"suite"`, `"weights":"w","suite"`)}, false},
		{"it has a track", []string{edited(`"verdict"`, `"track":"isr","verdict"`)}, false},
		{"it has a wrong checksum", []string{edited(`}}`, `},"seal":"0"}`)}, false},
		{"its track is a number", []string{edited(`"verdict"`, `"track":1,"verdict"`)}, false},
		{"it has no verdict", []string{edited(`"accepted"`, `""`)}, false},
	} {
		if _, got := journalWithLines(t, test.lines...).ByID["ada"]; got != test.counts {
			t.Errorf("%s: the line counts: %t", test.name, got)
		}
	}
	if got := journalWithLines(t, sealed(edited("ada", ""))).ByID; len(got) != 0 {
		t.Errorf("a line without an id gives %v", got)
	}
	if got := journalWithLines(t, edited(`"accepted"`, `""`)).ByID; len(got) != 0 {
		t.Errorf("an old line without a verdict gives %v", got)
	}
}

func TestOnlyTheFirstReleasesKeysForTheSameCasesAreConverted(t *testing.T) {
	for line, want := range map[string]string{
		firstReleaseLine:       "new",
		edited("old", "other"): "other",
		sealed(edited(`"suite"`, `"weights":"w","suite"`)): "old",
	} {
		j := journalWithLines(t, line)
		j.Recognize(Cases{FirstRelease: "old", Suite: "new", Weights: "w"})
		if got := j.ByID["ada"].Key.Suite; got != want {
			t.Errorf("%s: the suite is %q, want %q", line, got, want)
		}
	}
}

func TestWhichFilesWereGradedFirst(t *testing.T) {
	for history, want := range map[string]bool{
		"a b": true, "x a b a": true, "b a": false, "x b a b": false, "a": false, "b": false, "x": false,
	} {
		var lines []string
		for content := range strings.FieldsSeq(history) {
			lines = append(lines, sealed(edited(`"suite"`, `"content":"`+content+`","suite"`)))
		}
		if got := journalWithLines(t, lines...).Precedes("ada", "a", "b"); got != want {
			t.Errorf("after %q, a precedes b: %t", history, got)
		}
	}
}
