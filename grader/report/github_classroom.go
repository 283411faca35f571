package report

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// classroomResult is version 1 of the step result that GitHub Classroom's reporter reads.
type classroomResult struct {
	Version  int             `json:"version"`
	Status   string          `json:"status"` // pass, fail or error
	MaxScore result.Points   `json:"max_score"`
	Tests    []classroomTest `json:"tests"`
}

type classroomTest struct {
	Name          string        `json:"name"`
	Status        string        `json:"status"`
	Message       string        `json:"message"`
	Score         result.Points `json:"score"`
	ExecutionTime string        `json:"execution_time"`
}

// WriteGitHubOutputs writes three outputs of a GitHub Actions step: "points", "max-points" and "result".
// The last is GitHub Classroom's JSON in base64. If the grader itself failed, the points are omitted, so
// that they cannot be mistaken for a grade.
func WriteGitHubOutputs(w io.Writer, r result.Result) error {
	text, err := json.Marshal(newClassroomResult(textfmt.MapStrings(r, textfmt.Visible)))
	if err != nil {
		return fmt.Errorf("write the outputs for GitHub: %w", err)
	}
	out := new(strings.Builder)
	if r.Verdict != result.JudgeError {
		out.WriteString("points=" + r.Score.String() + "\n")
		out.WriteString("max-points=" + r.MaxScore.String() + "\n")
	}
	out.WriteString("result=" + base64.StdEncoding.EncodeToString(text) + "\n")
	return writeOutput(w, "the outputs for GitHub", out.String())
}

func newClassroomResult(r result.Result) classroomResult {
	document := classroomResult{Version: 1, Status: classroomStatus(r.Verdict), MaxScore: r.MaxScore, Tests: []classroomTest{}}
	for _, c := range r.Cases {
		test := classroomTest{Name: wording.CaseName(c), Status: classroomStatus(c.Verdict), Score: c.Score, ExecutionTime: seconds(c.WallMS) + "s"}
		if c.Verdict != result.Accepted {
			test.Message = wording.Clip(wording.FailureTitle(c), maxAnnotationTitle)
		}
		document.Tests = append(document.Tests, test)
	}
	// The reporter adds up the tests.
	if restored := r.RestoredPoints(); restored > 0 {
		document.Tests = append(document.Tests, classroomTest{
			Name: result.OutputPenaltyKey, Status: "fail", Message: wording.PenaltyText(r), Score: restored,
			ExecutionTime: seconds(0) + "s",
		})
	}
	return document
}

func classroomStatus(verdict result.Verdict) string {
	switch verdict {
	case result.Accepted:
		return "pass"
	case result.JudgeError:
		return "error"
	default:
		return "fail"
	}
}
