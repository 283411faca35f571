package uploaded

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// after returns Ada's rows after a history. A capital letter is a run that grades those files, and _ is one without
// files. A digit is a worksheet with that day of March, - one without a submission, and ? a sheet without dates.
func after(history string) (rows Rows) {
	files := ""
	for step := range strings.FieldsSeq(history) {
		var seen SubmissionState
		switch step {
		case "A", "B", "C", "_":
			last := files
			files = strings.Trim(step, "_")
			rows = rows.WithDownload().WithNewFiles(func(string) (string, string) { return last, files })
			continue
		case "accept":
			rows[0].Accepted = new(Acceptance)
			continue
		case "reopen":
			seen.IsReopened = true
		case "German":
			seen = SubmissionState{Dates: []string{"9. März 2026, 21:07"}, Language: "Zuletzt geändert"}
		case "-":
			seen.Dates = []string{NoDate}
		case "?":
		default:
			seen.Dates = []string{step + " March 2026, 21:00"}
		}
		rows = rows.With(Rows{{ID: "ada", Name: "Ada", Submission: seen}})
	}
	return rows
}

func TestWhatDatesSayAboutTheGradedFiles(t *testing.T) {
	for _, test := range []struct{ situation, history, want string }{
		{"the same sheet again", "A 1 1 ?", ""},
		{"the first sheet has no dates", "A ? 1", ""},
		{"a resubmission", "A 1 5", "newer"},
		{"in another language", "A 1 German", "newer"},
		{"which is then graded", "A 1 5 B 5", ""},
		{"or was graded before", "A 1 B 5", ""},
		{"a second resubmission", "A 1 5 B 9", "newer"},
		{"two before the next sheet", "A 1 B C 5", ""},
		{"a first submission", "- A 1", ""},
		{"two before the first date", "A ? B C 1", ""},
		{"new files, and the old date", "A 1 B 1", "undated"},
		{"and a sheet without dates", "A 1 B ?", ""},
		{"back to those files", "A 1 B 1 A B", "undated"},
		{"back to files that no sheet saw", "A 1 B C B", "undated"},
		{"the same on Canvas", "A ? B C B", ""},
		{"an old download, and the new one again", "A 1 5 B A B 5", ""},
		{"a version was skipped", "A 1 3 5 B", ""},
		{"and these files may be it", "A 1 3 5 B C", "undated"},
		{"so they do not account for a new date", "A 1 3 5 B C 9", "newer"},
		{"files after a removal", "A 1 3 - B 9", ""},
		{"a download without her", "A 1 _ 5", "newer"},
		{"a new attempt", "A 1 reopen 1", "reopened"},
		{"whose files are graded", "A 1 reopen 5 B", ""},
		{"the first files after one", "reopen A", "reopened"},
		{"a resubmission on Canvas ends an acceptance", "A ? accept B", ""},
		{"a removal does not", "A ? accept _", "accepted"},
		{"in Moodle only a new date does", "A 1 accept B", "accepted"},
	} {
		ada := after(test.history)[0]
		s, got := ada.Submission, ""
		for word, is := range map[string]bool{
			"newer": s.IsNewer, "undated": s.IsUndated, "reopened": s.IsReopened, "accepted": ada.Accepted != nil,
		} {
			if is {
				got += word
			}
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

func TestANewerSubmissionWaitsForOneDownload(t *testing.T) {
	for history, want := range map[string]bool{
		"A 1": false, "A 1 5": true, "A 1 5 A": false, "1 A 5 B 9 A": false, "1 A 5 B 9 A 12": true,
	} {
		if rows := after(history); rows.HasNewer("ada") != want || rows.HasNewer("ben") {
			t.Errorf("after %s: %+v", history, rows)
		}
	}
}

func TestTheFilesArePairedWithTheDatesInOneWay(t *testing.T) {
	steps := rapid.SampledFrom(strings.Fields("A B C _ reopen German - ? 1 3 5 9"))
	rapid.Check(t, func(r *rapid.T) {
		history := append([]string{"?"}, rapid.SliceOfN(steps, 1, 20).Draw(r, "history")...)
		for end := range history {
			p := after(strings.Join(history[:end+1], " "))[0].Submission.Pairing
			hasTwo := p.IsNewer && (p.IsExpected || p.IsUndated) || p.IsExpected && p.IsUndated
			if hasTwo || p.HadSameFiles && !p.IsNewer {
				r.Fatalf("after %v: %+v", history[:end+1], p)
			}
		}
	})
}
