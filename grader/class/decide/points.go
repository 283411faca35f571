package decide

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// checkAmbiguity refuses a bare number that may be of 100 or of the sheet's maximum, with a command for each meaning.
func (s decider) checkAmbiguity(request Request, found []students.Student, u session.Unit) error {
	number := request.Adjustment.Number()
	if request.IsPercent || !u.IsAmbiguous(number) {
		return nil
	}
	var ids []string
	for _, student := range found {
		ids = append(ids, student.ID)
	}
	lines := []string{"nothing is decided; say what you mean:"}
	percentages := session.Unit{SheetMaxima: []result.Points{math.MaxInt64}}
	possible := lists.Filter(u.SheetMaxima, func(maximum result.Points) bool { return number <= maximum })
	for _, maximum := range append(possible, u.Total.Max()) {
		flags := percentages.FlagsOf(request.Adjustment.Of(result.NewTotal(maximum)))
		if request.Undo {
			flags = append(flags, "--undo")
		}
		if request.ClearNote {
			flags = append(flags, "--note", "")
		}
		command := textfmt.Visible(s.command(flags, ids...))
		lines = append(lines, fmt.Sprintf("for %s: %s", describeShare(number, maximum), command))
	}
	var maxima []string
	for _, maximum := range u.SheetMaxima {
		maxima = append(maxima, maximum.String())
	}
	sheetMax := strings.Join(maxima, " or ")
	file := textfmt.Visible(s.Previous.Relocate(s.Previous.Config.Path, s.Scope.Out))
	file = cmp.Or(file, "grading.yaml, which isrgrade init writes")
	const advice = "to use the sheet's points everywhere, set points: %s in %s, and run batch again"
	lines = append(lines, fmt.Sprintf(advice, sheetMax, file))
	what := fmt.Sprintf("the results are of %s points, and the sheet is of %s", u.Total, sheetMax)
	return &refusal.Error{What: what, Want: strings.Join(lines, "\n  ")}
}

// describeShare says what a sheet gets for a number of its points that is given as a percentage. Scores of 100 have two
// decimals, so not every number of a larger maximum can be reached.
func describeShare(number, maximum result.Points) string {
	reached := result.NewTotal(maximum).Of(result.Scale(number, maximum, result.Hundred))
	if reached == number {
		return fmt.Sprintf("%s of %s", number, maximum)
	}
	return fmt.Sprintf("%s of %s, the nearest to %s", reached, maximum, number)
}

// checkMaximum refuses points above the total, which are probably a typing error.
func (r Request) checkMaximum() error {
	wanted := r.Adjustment
	switch {
	case wanted.Points == nil || r.Bonus || *wanted.Points <= wanted.OutOf.Max():
		return nil
	case r.IsPercent:
		return session.RequestError("add --bonus if you mean that", "%s%% is more than all points", wanted.Points)
	}
	advice := "add --bonus if you mean that"
	if *wanted.Points <= result.Hundred {
		advice = fmt.Sprintf("for a percentage, give --points %s%%; or add --bonus if you mean points", wanted.Points)
	}
	const problem = "%s points are more than the maximum of %s"
	return session.RequestError(advice, problem, wanted.Points, wanted.OutOf)
}

// describeScaled converts a score to a sheet's maximum, as in "8 of 10 in the sheet". It takes the result of
// [OtherMaxima], and returns "" unless that is a single maximum.
func describeScaled(score result.Points, total result.Total, maxima []result.Points) string {
	if len(maxima) != 1 {
		return ""
	}
	return fmt.Sprintf("%s of %s in the sheet", result.Scale(score, total.Max(), maxima[0]), maxima[0])
}
