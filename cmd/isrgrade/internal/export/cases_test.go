package export

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases"
)

func TestASuiteOfAnOlderReleaseIsExtendedButAnEditIsKept(t *testing.T) {
	const now = "# trace 1 of 1\n# It is the first to expose a (new title), b (new\n# title).\nt=0 STATUS\n"
	const older = "# trace 1 of 1\n# It is the first to expose a (old), b (old).\nt=0 STATUS\n"
	extended := strings.Replace(now, "1 of 1", "1 of 2", 1)
	for why, test := range map[string]struct {
		text     string
		isEdited bool
	}{
		"other titles":    {older, false},
		"another command": {older + "t=1 STATUS\n", true},
		"a new comment":   {strings.Replace(older, "t=0", "# Mine (keep it).\nt=0", 1), true},
	} {
		t.Run(why, func(t *testing.T) {
			dir := t.TempDir()
			first := filepath.Join(dir, "1.trace")
			if err := os.WriteFile(first, []byte(test.text), 0o644); err != nil {
				t.Fatal(err)
			}
			earlier := []File{plainFile("1.trace", []byte(now))}
			files := []File{plainFile("1.trace", []byte(extended)), plainFile("2.trace", nil)}
			edited, err := WriteSuite(t.Context(), dir, files, earlier, &cases.Track{})
			want := extended
			if test.isEdited {
				want = test.text
			}
			if got, _ := os.ReadFile(first); err != nil || string(got) != want || (edited != nil) != test.isEdited {
				t.Errorf("got %q, the edited files %q and the error %v; want %q", got, edited, err, want)
			}
		})
	}
}
