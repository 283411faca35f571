package gradebook

import (
	"cmp"
	"slices"
	"strings"
	"testing"
)

// remedies returns what the instructor is offered for Ann's cell, or else the list that has her.
func remedies(f Filling) string {
	d := cmp.Or(f.Differences...)
	var words []string
	for word, applies := range map[string]bool{
		"fill": d.CanFill, "accept": d.PlatformMayBeRight, "replace": d.CanReplace, "decide": d.IsInDoubt,
		"excused": f.Excused != nil, "reopened": f.Reopened != nil, "accepted": f.Accepted != nil,
	} {
		if applies {
			words = append(words, word)
		}
	}
	if words == nil && f.Differences != nil {
		return "batch"
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

func TestWhatVerifyOffersForACell(t *testing.T) {
	earlier := acceptance("95", 8000)
	earlier.Status = "locked false, handed in false"
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"the cell has the score", situation{cell: "80", handedIn: true}, ""},
		{"an empty cell", situation{}, "fill"},
		{"a cell that waits for a grade", situation{cell: "Needs Grading"}, "fill"},
		{"a typed grade", situation{cell: "95", base: []string{"80"}}, "accept replace"},
		{"a typed grade and a new score", situation{cell: "95", base: []string{"70"}}, "replace"},
		{
			"a typed grade was accepted for the old score",
			situation{cell: "95", base: []string{"70"}, lastAccepted: acceptance("95", 7000)}, "accept replace",
		},
		{
			"a typed grade was once accepted for the new score",
			situation{cell: "95", base: []string{"70"}, lastAccepted: acceptance("95", 8000)}, "replace",
		},
		{
			"an accepted grade that fill had written",
			situation{cell: "95", base: []string{"95"}, lastAccepted: acceptance("95", 7000)}, "fill",
		},
		{
			"a locked grade and a new score",
			situation{sheet: inMoodle, locked: true, cell: "95", base: []string{"70"}}, "accept",
		},
		{"a word and a new score", situation{cell: "ill", base: []string{"70"}}, "replace"},
		{"one upload was undone", situation{cell: "70", base: []string{"80", "70"}}, "fill"},
		{
			"two uploads were undone",
			situation{cell: "70", base: []string{"80", "70"}, repeated: true}, "accept replace",
		},
		{
			"two uploads were undone and the score is new",
			situation{cell: "70", base: []string{"75", "70"}, repeated: true}, "fill",
		},
		{"the cell is empty after two uploads", situation{base: []string{"80", "70"}, repeated: true}, "fill"},
		{"the score of one of two submissions", situation{others: byEmail(7000), cell: "70"}, "batch"},
		{"an excused student", situation{cell: "EX"}, "excused"},
		{"a locked cell with the score", situation{cell: "80", locked: true}, "accept"},
		{"accepting a locked cell with the score", situation{cell: "80", locked: true, accept: true}, "accepted"},
		{"a locked empty cell", situation{locked: true}, "accept"},
		{"accepting a cell that agrees", situation{cell: "80", handedIn: true, accept: true}, ""},
		{"accepting an empty cell without a submission", situation{absent: true, accept: true, newerFiles: true}, ""},
		{"accepting a grade other than the score", situation{cell: "95", accept: true}, "accepted"},
		{"accepting a stale score", situation{cell: "80", stale: true, accept: true}, "accepted"},
		{"accepting the score of older files", situation{cell: "80", accept: true, newerFiles: true}, "accepted"},
		{
			"accepting an empty cell for ungraded files",
			situation{absent: true, handedIn: true, accept: true}, "accepted",
		},
		{"an earlier acceptance still applies", situation{cell: "95", accepted: earlier}, "accepted"},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.given.verify = true
			if got := remedies(test.given.run(t)); got != test.want {
				t.Errorf("remedies: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhatFillOffersForACell(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"a locked cell with the score", situation{cell: "80", locked: true}, ""},
		{"an excused student", situation{cell: "EX"}, "batch"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := remedies(test.given.run(t)); got != test.want {
				t.Errorf("remedies: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhatFillAndVerifyOfferForASubmission(t *testing.T) {
	type offers struct{ fill, verify string }
	for _, test := range []struct {
		name  string
		given situation
		want  offers
	}{
		{"a resubmission", situation{cell: "80", stale: true}, offers{verify: "decide"}},
		{"a 0 without a submission", situation{absent: true, cell: "0", stale: true}, offers{}},
		{"a grade without a submission", situation{absent: true, cell: "70"}, offers{fill: "accept", verify: "accept"}},
		{"a submission was not downloaded", situation{absent: true, handedIn: true}, offers{verify: "batch"}},
		{
			"a submission on Canvas was not downloaded",
			situation{absent: true, cell: "Needs Grading"}, offers{verify: "batch"},
		},
		{
			"the submission is typed text",
			situation{absent: true, handedIn: true, cell: "Needs Grading", typedText: true}, offers{},
		},
		{"the grader failed", situation{graderFails: true}, offers{verify: "batch"}},
		{
			"the grader failed and the cell has 0",
			situation{graderFails: true, cell: "0"}, offers{fill: "batch", verify: "batch"},
		},
		{
			"the grader failed and the cell has the decided score",
			situation{graderFails: true, deducted: true, cell: "80"}, offers{},
		},
		{"an ungraded submission", situation{ungraded: true}, offers{verify: "batch"}},
		{
			"an ungraded submission after a 0 in the last attempt",
			situation{ungraded: true, reopened: true, base: []string{"0"}}, offers{verify: "batch"},
		},
		{"an empty attempt without a submission", situation{absent: true, reopened: true}, offers{verify: "accept"}},
		{"an empty attempt after a graded one", situation{reopened: true}, offers{verify: "fill"}},
		{
			"an empty attempt after one that has the score",
			situation{reopened: true, base: []string{"80"}}, offers{fill: "reopened", verify: "reopened"},
		},
		{
			"a new attempt with the same files",
			situation{wasReopened: true, base: []string{"80"}}, offers{fill: "reopened", verify: "reopened"},
		},
		{
			"the score may not have reached the last attempt",
			situation{reopened: true, base: []string{"80"}, writtenInto: "6 March 2026, 20:07"},
			offers{fill: "accept replace", verify: "accept replace"},
		},
		{
			"an old score may not have reached the last attempt",
			situation{wasReopened: true, base: []string{"70"}, writtenInto: monday}, offers{verify: "fill"},
		},
		{
			"other files came after a reopened attempt was filled",
			situation{wasReopened: true, base: []string{"80"}, writtenInto: monday, stale: true},
			offers{fill: "reopened", verify: "decide"},
		},
		{
			"fill wrote 0 for a lost submission",
			situation{gone: true, absent: true, cell: "0", base: []string{"0"}}, offers{verify: "accept"},
		},
		{
			"fill wrote 0 for a submission that Moodle lacks too",
			situation{sheet: inMoodle, gone: true, absent: true, cell: "0", base: []string{"0"}}, offers{},
		},
		{"a typed 0 for a lost submission", situation{gone: true, absent: true, cell: "0"}, offers{}},
		{"no grade for a lost submission", situation{gone: true, absent: true, base: []string{""}}, offers{}},
		{"a lost submission is back", situation{gone: true, cell: "0", base: []string{"0"}}, offers{verify: "fill"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := remedies(test.given.run(t)); got != test.want.fill {
				t.Errorf("remedies of fill: got %q, want %q", got, test.want.fill)
			}
			test.given.verify = true
			if got := remedies(test.given.run(t)); got != test.want.verify {
				t.Errorf("remedies of verify: got %q, want %q", got, test.want.verify)
			}
		})
	}
}
