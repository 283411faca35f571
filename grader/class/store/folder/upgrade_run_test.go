package folder

import (
	"fmt"
	"testing"

	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// firstSchemaOfRelease2 is the number in the folders of release 2.0.0, the first to store only lasting settings.
const firstSchemaOfRelease2 = 14

func runOf(t *testing.T, schema int, fields string) storedRun {
	t.Helper()
	text := fmt.Sprintf(`{"schema": "isrgrade-run/%d", %s}`, schema, fields)
	run, err := folderWith(t, map[string]string{"state/run.json": text}).readRun()
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func TestAFlagThatRevealedHiddenCasesEndsInTheFolderOfEveryOldRelease(t *testing.T) {
	const file = `, "config": {"path": "/course/grading.yaml"}`
	for _, test := range []struct {
		name, fields  string
		old, sinceTwo result.Show
	}{
		{"the flag", `"show": "full"`, result.ShowHint, result.ShowFull},
		{"the key of a file", `"show": "full"` + file, result.ShowFull, result.ShowFull},
		{"a flag that reveals less", `"show": "none"`, result.ShowNone, result.ShowNone},
	} {
		for schema := 1; schema <= manifest.SchemaNumber; schema++ {
			want := test.old
			if schema >= firstSchemaOfRelease2 {
				want = test.sinceTwo
			}
			if got := runOf(t, schema, test.fields).Show; got != want {
				t.Errorf("%s, schema %d: shows %q, want %q", test.name, schema, got, want)
			}
		}
	}
}

func TestAnOldFolderRevealsNothingMoreOnOneStudentsPage(t *testing.T) {
	for schema := 1; schema < firstSchemaOfRelease2; schema++ {
		got := runOf(t, schema, `"page_show": {"ada": "full", "ben": "none"}`).PageShow
		if len(got) != 1 || got["ben"] != result.ShowNone {
			t.Errorf("schema %d: the pages show %v; want only Ben's exception", schema, got)
		}
	}
}

func TestAnOldFolderForgetsASettingsFileThatItsRunDidNotRead(t *testing.T) {
	for schema := 1; schema < firstSchemaOfRelease2; schema++ {
		for unread, want := range map[string]string{"": "/grading.yaml", "not read": ""} {
			run := runOf(t, schema, fmt.Sprintf(`"config": {"path": "/grading.yaml"}, "unread_config": %q`, unread))
			if run.Config.Path != want {
				t.Errorf("schema %d, with the warning %q: the file is %q, want %q", schema, unread, run.Config.Path,
					want)
			}
		}
	}
}
