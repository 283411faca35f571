package attention

import (
	"strings"
	"testing"
)

func TestAProgramThatMayHaveMemorizedIsHeldAndOfferedPointsFirst(t *testing.T) {
	for _, test := range []struct {
		name, edited, varied string
		isDecided, want      bool
	}{
		{name: "edited cases", edited: "fails them", want: true},
		{name: "variations", varied: "fails them", want: true},
		{name: "a mere gap"},
		{name: "a decision in results that were copied", edited: "fails them", isDecided: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := adasRecord{}.build()
			r.Result.HiddenGap = "a gap"
			r.Result.EditedCases = test.edited
			r.Result.FailedVariations = test.varied
			r.Result.IsDecided = test.isDecided
			hold := Explain(r.Hold())
			if got := strings.Contains(hold.Reason(), "memorized"); got != test.want || got != (hold != nil) {
				t.Fatalf("the hold is %q; want one: %t", hold.Reason(), test.want)
			}
			if choices := hold.Choices("out"); test.want && !strings.Contains(choices[0].Command, "--points") {
				t.Errorf("the choices are %q", choices)
			}
		})
	}
}

func TestOnlyWorkOnThePlatformAwaitsADownload(t *testing.T) {
	for _, test := range []struct {
		entry AttentionEntry
		want  bool
	}{{AttentionEntry{Kind: newer}, true}, {AttentionEntry{Kind: notDownloaded}, true}, {AttentionEntry{}, false}} {
		if (Hold{test.entry}).AwaitsDownload() != test.want {
			t.Errorf("%v awaits a download: %t", test.entry.Kind, !test.want)
		}
	}
}

func TestTheListSaysWhoIsHeldAndWhatThatMeans(t *testing.T) {
	ada, ben := AttentionEntry{ID: "ada", WhyHeld: "new files"}, AttentionEntry{ID: "ben", WhyHeld: "new files"}
	cy := AttentionEntry{ID: "cy"}
	inMoodle := AttentionEntry{ID: "ada", WhyHeld: "new files", IsFromMoodle: true}
	list := func(entries ...AttentionEntry) Attention { return Attention{{Entries: entries}} }
	for _, test := range []struct {
		name string
		list Attention
		want string
	}{
		{"nobody", list(cy), ""},
		{"one of two", list(cy, ada), "the score of ada is held: grades fill does not write it"},
		{"all", list(ada, ben), "these 2 scores are held: grades fill does not write them"},
		{"two of three", list(ada, ben, cy), "the scores of ada, ben are held: grades fill does not write them"},
		{"in Moodle", list(inMoodle), "the score of ada is held: grades send does not write it"},
		{"by a later entry", append(list(AttentionEntry{ID: "ada"}), list(ada)...), "the score of ada is held"},
	} {
		t.Run(test.name, func(t *testing.T) {
			lines := test.list.ByStudent()[0].Lines()
			got := lines[len(lines)-1].Text
			if !strings.HasPrefix(got, test.want) || (got == "") != (test.want == "") {
				t.Errorf("the last line is %q; want %q", got, test.want)
			}
		})
	}
}
