package autograde

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

func TestGradescopeAppliesTheLateRuleByTheStudentsOwnDate(t *testing.T) {
	const start = `{"created_at": "2027-01-05T06:00:00.000-08:00", "assignment": {"due_date": "2027-01-04T08:00:00Z"}`
	user := func(due string) string { return `{"assignment": {"due_date": ` + due + `}}` }
	rule := &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Until: 3 * late.Day}
	for name, test := range map[string]struct {
		metadata string
		score    float64
		says     string
	}{
		"30 hours late": {start + `}`, 16,
			"This submission is 1 day 6 hours late, so the late rule deducts 4 of the 20"},
		"no own date":  {start + `, "users": [` + user("null") + `]}`, 16, "This submission is 1 day 6"},
		"an extension": {start + `, "users": [` + user(`"2027-01-06T08:00:00Z"`) + `]}`, 20, "Accepted"},
		"that of a partner": {start + `, "users": [` + user("null") + `,` + user(`"2027-01-05T08:00:00Z"`) + `]}`,
			18, "6 hours late"},
		"too late":          {start + `, "users": [` + user(`"2027-01-01T08:00:00Z"`) + `]}`, 0, "activate"},
		"an unreadable one": {start + `, "users": [` + user(`"soon"`) + `]}`, 20, "The due date cannot be read"},
		"no due date":       {`{"created_at": "2027-01-05T06:00:00Z"}`, 20, "The due date cannot be read"},
	} {
		root := t.TempDir()
		metadata := filepath.Join(root, "submission_metadata.json")
		if err := os.WriteFile(metadata, []byte(test.metadata), 0o600); err != nil {
			t.Fatal(err)
		}
		graded := Submission{
			Result: result.Result{Verdict: result.Accepted, Score: result.Hundred, MaxScore: result.Hundred},
			Terms:  decision.Terms{Total: 2000, Rule: rule},
			Late:   GradescopeLateness(filepath.Join(root, "submission")),
		}
		platform, _ := FindPlatform("gradescope", "hidden", io.Discard)
		var text strings.Builder
		var got struct {
			Score  float64
			Output string
		}
		if err := platform.Write(&text, graded); err != nil || json.Unmarshal([]byte(text.String()), &got) != nil {
			t.Fatalf("%s: %v: %s", name, err, &text)
		}
		if got.Score != test.score || !strings.Contains(strings.ToLower(got.Output), strings.ToLower(test.says)) {
			t.Errorf("%s: got %v and %q; want %v and %q", name, got.Score, got.Output, test.score, test.says)
		}
	}
}
