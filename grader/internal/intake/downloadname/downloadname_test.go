package downloadname

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestTheTrueOwnerIsAmongTheInterpretationsOfACanvasName(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := Item{
			Name: rapid.StringMatching(`[a-c]{1,3}(_[a-c])?(_[1-9])?`).Draw(t, "name"), ID: fmt.Sprint(rapid.IntRange(1, 999).Draw(t, "id")),
			UploadID: rapid.Int64Range(1, 99999).Draw(t, "upload"), FileName: rapid.StringMatching(`([1-9]_){0,2}a\.c`).Draw(t, "file"),
		}
		name := fmt.Sprintf("%s_%s_%d_%s", want.Name, want.ID, want.UploadID, want.FileName)
		if got := Canvas(name); !slices.Contains(got, want) {
			t.Fatalf("%s is read as %+v", name, got)
		}
	})
}

func TestBrightspaceTimesRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := time.Date(2026, 1, 1, 0, rapid.IntRange(0, 500_000).Draw(t, "minutes"), 0, 0, time.UTC)
		layout := rapid.SampledFrom([]string{"Jan 2, 2006 304 PM", "January 2, 2006 3_04 PM", "02 January, 2006 1504", "2006-01-02 1504"}).Draw(t, "layout")
		name := "1-2 - Ann Ash - " + want.Format(layout)
		if got, _ := Brightspace(name); !got.Time.Equal(want) || got.Name != "Ann Ash" {
			t.Fatalf("%s is read as %+v", name, got)
		}
	})
}

func FuzzNamesNeverPanic(f *testing.F) {
	f.Add("g_3_104_9003_a.c")
	f.Fuzz(func(_ *testing.T, name string) {
		Moodle(name)
		Canvas(name)
		Blackboard(name)
		Brightspace(name)
	})
}
