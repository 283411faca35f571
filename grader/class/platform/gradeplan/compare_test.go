package gradeplan_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/result"
)

// remedies returns what the instructor is offered for Ann's cell, or else the list that has her.
func remedies(f planreport.Report) string {
	d := append(f.Differences, planreport.Difference{})[0]
	var words []string
	for word, applies := range map[string]bool{
		"fill": d.CanWrite, "accept": d.PlatformMayBeRight, "replace": d.CanReplace, "decide": d.Hold != nil,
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
	undeducted := *earlier
	undeducted.Scores = []result.Points{9000}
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
			"a typed grade is accepted for the score after a deduction",
			situation{cell: "95", deducted: true, base: []string{"80"}, accepted: earlier}, "accepted",
		},
		{
			"a deduction ends an acceptance",
			situation{cell: "95", deducted: true, base: []string{"80"}, accepted: &undeducted}, "accept replace",
		},
		{
			"an accepted grade that fill had written",
			situation{cell: "95", base: []string{"95"}, lastAccepted: acceptance("95", 7000)}, "fill",
		},
		{
			"a locked grade and a new score",
			situation{showsWork: true, locked: true, cell: "95", base: []string{"70"}}, "accept",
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
		{"the score of one of two submissions", situation{others: byEmail(7000), cell: "70"}, "decide"},
		{"an excused student", situation{cell: "EX"}, "excused"},
		{"accepting an excused student", situation{cell: "EX", accept: true}, "excused"},
		{"a locked cell with the score", situation{cell: "80", locked: true}, "accept"},
		{"accepting a locked cell with the score", situation{cell: "80", locked: true, accept: true}, "accepted"},
		{"a locked empty cell", situation{locked: true}, "accept"},
		{"accepting a cell that agrees", situation{cell: "80", handedIn: true, accept: true}, ""},
		{"accepting an empty cell without a submission", situation{absent: true, accept: true, newerFiles: true}, ""},
		{"accepting a grade other than the score", situation{cell: "95", accept: true}, "accepted"},
		{"accepting a stale score", situation{cell: "80", held: true, accept: true}, "accepted"},
		{"accepting the score of older files", situation{cell: "80", accept: true, newerFiles: true}, "accepted"},
		{
			"accepting an empty cell for ungraded files",
			situation{absent: true, handedIn: true, accept: true}, "accepted",
		},
		{"accepting an empty cell before the grading", situation{ungraded: true, accept: true}, "accepted"},
		{"accepting a 0 after the grader failed", situation{graderFails: true, cell: "0", accept: true}, "accepted"},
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

func TestWhatFillAndVerifyOfferForASubmission(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"a resubmission", situation{cell: "80", held: true}, "decide"},
		{"a 0 without a submission", situation{absent: true, cell: "0", held: true}, "decide"},
		{"a grade without a submission", situation{absent: true, cell: "70"}, "accept"},
		{"a submission was not downloaded", situation{absent: true, handedIn: true}, "decide"},
		{
			"a submission on Canvas was not downloaded",
			situation{absent: true, cell: "Needs Grading"}, "decide",
		},
		{
			"the submission is typed text",
			situation{absent: true, handedIn: true, cell: "Needs Grading", typedText: true}, "",
		},
		{
			"typed text has replaced a graded file",
			situation{absent: true, cell: "Needs Grading", typedText: true, gone: true}, "",
		},
		{
			"a new attempt has only text, and the gradebook the old grade",
			situation{absent: true, handedIn: true, typedText: true, earlierGrade: true}, "accept",
		},
		{
			"the same in a worksheet, which hides that grade",
			situation{absent: true, handedIn: true, typedText: true, wasReopened: true, base: []string{"80"}}, "accept",
		},
		{"a new attempt has a program", situation{handedIn: true, earlierGrade: true}, "fill"},
		{
			"points, and a submission that was not downloaded",
			situation{noPath: true, pointsSet: true, handedIn: true}, "decide",
		},
		{"a locked cell with the score", situation{cell: "80", locked: true}, "accept"},
		{"an excused student who is held", situation{cell: "EX", held: true}, "excused"},
		{"the grader failed", situation{graderFails: true}, "batch"},
		{
			"the grader failed and the cell has 0",
			situation{graderFails: true, cell: "0"}, "batch",
		},
		{
			"the grader failed and the cell has the decided score",
			situation{graderFails: true, deducted: true, cell: "80"}, "",
		},
		{"an ungraded submission", situation{ungraded: true}, "batch"},
		{"one that waits on Canvas too", situation{ungraded: true, cell: "Needs Grading"}, "batch"},
		{
			"an ungraded submission after a 0 in the last attempt",
			situation{ungraded: true, reopened: true, base: []string{"0"}}, "batch",
		},
		{"an empty attempt without a submission", situation{absent: true, reopened: true}, "accept"},
		{"an empty attempt after a graded one", situation{reopened: true}, "accept replace"},
		{
			"an empty attempt after one that has the score",
			situation{reopened: true, base: []string{"80"}}, "reopened",
		},
		{
			"a new attempt with the same files",
			situation{wasReopened: true, base: []string{"80"}}, "reopened",
		},
		{
			"the score may not have reached the last attempt",
			situation{reopened: true, base: []string{"80"}, writtenInto: "6 March 2026, 20:07"},
			"accept replace",
		},
		{
			"an old score may not have reached the last attempt",
			situation{wasReopened: true, base: []string{"70"}, writtenInto: monday}, "fill",
		},
		{
			"other files came after a reopened attempt was filled",
			situation{wasReopened: true, base: []string{"80"}, writtenInto: monday, held: true},
			"decide",
		},
		{
			"fill wrote 0 for a lost submission",
			situation{gone: true, absent: true, cell: "0", base: []string{"0"}}, "accept",
		},
		{
			"fill wrote 0 for a submission that Moodle lacks too",
			situation{showsWork: true, gone: true, absent: true, cell: "0", base: []string{"0"}}, "",
		},
		{"a typed 0 for a lost submission", situation{gone: true, absent: true, cell: "0"}, ""},
		{"no grade for a lost submission", situation{gone: true, absent: true, base: []string{""}}, ""},
		{"a lost submission is back", situation{gone: true, cell: "0", base: []string{"0"}}, "fill"},
	} {
		t.Run(test.name, func(t *testing.T) {
			// Fill offers the same, except that it need not advise what it has just done.
			if got, want := remedies(test.given.run(t)), strings.TrimPrefix(test.want, "fill"); got != want {
				t.Errorf("remedies of fill: got %q, want %q", got, want)
			}
			test.given.verify = true
			if got := remedies(test.given.run(t)); got != test.want {
				t.Errorf("remedies of verify: got %q, want %q", got, test.want)
			}
		})
	}
}
