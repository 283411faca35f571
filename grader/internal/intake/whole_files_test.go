package intake

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestEveryDocumentOfGradescopesMetadataIsRead(t *testing.T) {
	folder := t.TempDir()
	makeFiles(t, folder, []string{"submission_0/a.c", "submission_1/a.c", "submission_2/a.c", "submission_3/a.c"})
	markers := rapid.SampledFrom([]string{
		"", "---\n", "...\n", "...\n---\n", "---\n---\n", "---\n# empty\n\n---\n---\n", "--- {}\n---\n",
	})
	rapid.Check(t, func(r *rapid.T) {
		text := rapid.SampledFrom([]string{"", "---\n", "---\n---\n"}).Draw(r, "start")
		var want []string
		for i := range 3 {
			text += fmt.Sprintf("submission_%d:\n  :submitters:\n  - :name: N%[1]d\n    :sid: s%[1]d\n", i)
			text += markers.Draw(r, "marker")
			want = append(want, fmt.Sprintf("s%d|N%[1]d|submission_%[1]d", i))
		}
		text = strings.ReplaceAll(text, "\n", rapid.SampledFrom([]string{"\n", "\r\n"}).Draw(r, "line end"))
		makeFile(t, filepath.Join(folder, gradescopeMetadata), text)
		found, err := Find(folder, skipNothing)
		if got := describeSubmissions(found.Submissions); err != nil || !slices.Equal(got[:3], want) {
			r.Fatalf("found %q (%v), want %q, in\n%s", got, err, want, text)
		}
		if len(found.Notes) != 1 || !strings.HasPrefix(found.Notes[0], "submission_3 is not in") {
			r.Fatalf("the notes are %q; want one about the folder without an entry", found.Notes)
		}
	})
}

func TestASpaceAfterAnExtensionIsIgnored(t *testing.T) {
	for name, content := range map[string]string{
		"ada.py ": scores(100), "ada.py\u00a0": scores(100), "ada.py.txt  ": scores(100), "ada/leader.py ": scores(100),
		"ada.zip ": zipped(files{"leader.py": scores(100)}), "ada.zip": zipped(files{"leader.py ": scores(100)}),
	} {
		folder := t.TempDir()
		makeFile(t, filepath.Join(folder, name), content)
		found, err := Find(folder, skipNothing)
		if err != nil || found.Submissions[0].ID != "ada" {
			t.Fatalf("%q: found %q (%v); want ada", name, describeSubmissions(found.Submissions), err)
		}
		staged, err := Stage(WithNeutralFileName(found.Submissions[0].Uploads), "", t.TempDir())
		if err != nil || len(staged.Candidates) != 1 || filepath.Ext(staged.Candidates[0].Name) != ".py" {
			t.Errorf("%q: the programs are %+v (%v); want one in Python", name, staged.Candidates, err)
		}
	}
}
