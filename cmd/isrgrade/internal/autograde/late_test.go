package autograde

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

func TestGradescopeAppliesTheLateRuleByTheStudentsOwnDate(t *testing.T) {
	const start = `{"created_at": "2027-01-05T06:00:00.000-08:00", "assignment": {"due_date": "2027-01-04T08:00:00Z"}`
	user := func(due string) string { return `{"assignment": {"due_date": ` + due + `}}` }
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
		"too late":          {start + `, "users": [` + user(`"2027-01-01T08:00:00Z"`) + `]}`, 0, "too late"},
		"an unreadable one": {start + `, "users": [` + user(`"soon"`) + `]}`, 20, "The due date cannot be read"},
		"no due date":       {`{"created_at": "2027-01-05T06:00:00Z"}`, 20, "The due date cannot be read"},
	} {
		score, output, log := gradeRightProgram(t, test.metadata)
		if score != test.score || !strings.Contains(strings.ToLower(output), strings.ToLower(test.says)) {
			t.Errorf("%s: got %v and %q; want %v and %q", name, score, output, test.score, test.says)
		}
		if strings.Contains(log, "cannot be read") != strings.Contains(test.says, "cannot be read") {
			t.Errorf("%s: the instructor reads %q", name, log)
		}
	}
}

func TestWorkBeyondUntilKeepsTheNewestEarlierScoreWithPoints(t *testing.T) {
	const metadata = `{"created_at": "2027-01-08T09:00:00Z", "assignment": {"due_date": "2027-01-04T08:00:00Z"},
		"previous_submissions": [%s]}`
	on := func(day int, score string) string {
		return fmt.Sprintf(`{"submission_time": "2027-01-0%dT06:00:00.5-08:00", "score": %s}`, day, score)
	}
	_, withoutEarlier, _ := gradeRightProgram(t, fmt.Sprintf(metadata, ""))
	for name, test := range map[string]struct {
		previous []string
		score    float64
		log      string
	}{
		"the newest":    {[]string{on(3, "17.35"), on(2, "20.0")}, 17.35, "submission of 2027-01-03"},
		"a failed one":  {[]string{on(2, `"12.0"`), on(3, "0.0"), on(4, "null")}, 12, "is kept"},
		"other points":  {[]string{on(3, "100")}, 20, "is kept"},
		"a later one":   {[]string{on(9, "20")}, 0, "no earlier submission has points"},
		"a strange one": {[]string{on(3, `"A"`)}, 0, "the earlier submissions cannot be read"},
	} {
		score, output, log := gradeRightProgram(t, fmt.Sprintf(metadata, strings.Join(test.previous, ",")))
		if score != test.score || !strings.Contains(log, test.log) {
			t.Errorf("%s: got %v and %q; want %v and %q", name, score, log, test.score, test.log)
		}
		if output != withoutEarlier {
			t.Errorf("%s: what the student reads depends on an earlier score: %s", name, output)
		}
	}
}

// gradeRightProgram returns the score out of 20, and the texts for the student and for the instructor.
func gradeRightProgram(t *testing.T, metadata string) (score float64, output, log string) {
	root := t.TempDir()
	if err := os.WriteFile(filepath.Join(root, "submission_metadata.json"), []byte(metadata), 0o600); err != nil {
		t.Fatal(err)
	}
	graded := ReadGradescope(filepath.Join(root, "submission"))
	graded.Result = result.Result{Verdict: result.Accepted, Score: result.Hundred, MaxScore: result.Hundred}
	rule := &late.Rule{Deduct: 1000, IsPercent: true, Per: late.Day, Until: 3 * late.Day}
	graded.Terms = decision.Terms{Total: 2000, Rule: rule}
	var text, forInstructor strings.Builder
	platform, _ := FindPlatform("gradescope", "hidden", &forInstructor)
	var got struct {
		Score  float64
		Output string
	}
	if err := platform.Write(&text, graded); err != nil || json.Unmarshal([]byte(text.String()), &got) != nil {
		t.Fatalf("%v: %s", err, &text)
	}
	return got.Score, got.Output, forInstructor.String()
}

func TestAGroupHasTheLatestDueDateOfItsMembersInAnyOrder(t *testing.T) {
	const classDay, handedIn = 4, 9
	rapid.Check(t, func(t *rapid.T) {
		var users []string
		latest := 0
		for _, day := range rapid.SliceOfN(rapid.IntRange(0, 8), 1, 4).Draw(t, "due days, or 0 for the class's") {
			due := "null"
			if day > 0 {
				due = fmt.Sprintf(`"2027-01-0%dT08:00:00Z"`, day)
			}
			users = append(users, `{"assignment": {"due_date": `+due+`}}`)
			latest = max(latest, cmp.Or(day, classDay))
		}
		const metadata = `{"created_at": "2027-01-0%dT08:00:00Z", "assignment": {"due_date": "2027-01-0%dT08:00:00Z"},
			"users": [%s]}`
		got := readLateness(fmt.Appendf(nil, metadata, handedIn, classDay, strings.Join(users, ",")))
		if want := late.Duration(handedIn-latest) * late.Day; got.Min != want {
			t.Fatalf("got %v, want %v", got.Min, want)
		}
	})
}
