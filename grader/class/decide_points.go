package class

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/refusal"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// This file decides what a number in "isrgrade decide" is a number of.

// A unit says how "isrgrade decide" reads a bare number in one output folder.
type unit struct {
	total result.Total
	// sheetMax is the maximum of the last sheet, if that is another one and the settings state no total. Otherwise it
	// is 0.
	sheetMax result.Points
}

func unitOf(m manifest.Manifest, store decision.Store) unit {
	u := unit{total: m.Total}
	if maximum := store.Maximum(); !m.StatesTotal() && maximum != m.Total.Max() {
		u.sheetMax = maximum
	}
	return u
}

// isAmbiguous reports whether a bare number could be meant as points of the sheet.
func (u unit) isAmbiguous(number result.Points) bool { return 0 < number && number <= u.sheetMax }

// argument returns points of the total as "isrgrade decide" takes them.
func (u unit) argument(number result.Points) string {
	if u.isAmbiguous(number) { // The total is 100.
		return number.String() + "%"
	}
	return number.String()
}

// PointsArgument returns points of the assignment as the value of "isrgrade decide --points" or "--deduct".
func (b Grades) PointsArgument(points result.Points) string {
	return unitOf(b.run, b.store).argument(points)
}

// flagsOf returns the flags of "isrgrade decide" that make a decision with points or a deduction.
func (u unit) flagsOf(o decision.Adjustment) []string {
	number := o.In(u.total).Number()
	flags := []string{"--deduct", u.argument(number)}
	if o.Points != nil {
		flags[0] = "--points"
	}
	if o.Points != nil && number > u.total.Max() {
		flags = append(flags, "--bonus")
	}
	if o.Program != "" {
		flags = append(flags, "--program", o.Program)
	}
	if o.Note != "" {
		flags = append(flags, "--note", o.Note)
	}
	return flags
}

// checkAmbiguity refuses a bare number that may be of 100 or of the sheet's maximum, with a command for each meaning.
func (s *session) checkAmbiguity(request Request, found []students.Student, u unit) error {
	number := request.Adjustment.Number()
	if request.IsPercent || !u.isAmbiguous(number) {
		return nil
	}
	var ids []string
	for _, student := range found {
		ids = append(ids, student.ID)
	}
	lines := []string{"nothing is decided; say what you mean:"}
	percentages := unit{sheetMax: math.MaxInt64}
	for _, total := range []result.Total{result.NewTotal(u.sheetMax), u.total} {
		flags := percentages.flagsOf(request.Adjustment.Of(total))
		if request.Undo {
			flags = append(flags, "--undo")
		}
		if request.ClearNote {
			flags = append(flags, "--note", "")
		}
		lines = append(lines, fmt.Sprintf("for %s of %s: %s", number, total, textfmt.Visible(s.command(flags, ids...))))
	}
	file := cmp.Or(textfmt.Visible(s.previous.Config.Path), "grading.yaml, which isrgrade init writes")
	const advice = "to use the sheet's points everywhere, set points: %s in %s, and run batch again"
	lines = append(lines, fmt.Sprintf(advice, u.sheetMax, file))
	what := fmt.Sprintf("the results are of %s points, and the sheet is of %s", u.total, u.sheetMax)
	return &refusal.Error{What: what, Want: strings.Join(lines, "\n  ")}
}

// checkMaximum refuses points above the total, which are probably a typing error.
func (r Request) checkMaximum() error {
	wanted := r.Adjustment
	switch {
	case wanted.Points == nil || r.Bonus || *wanted.Points <= wanted.OutOf.Max():
		return nil
	case r.IsPercent:
		return requestError("add --bonus if you mean that", "%s%% is more than all points", wanted.Points)
	}
	advice := "add --bonus if you mean that"
	if *wanted.Points <= result.Hundred {
		advice = fmt.Sprintf("for a percentage, give --points %s%%; or add --bonus if you mean points", wanted.Points)
	}
	const problem = "%s points are more than the maximum of %s"
	return requestError(advice, problem, wanted.Points, wanted.OutOf)
}

// describeScaled converts a score to a sheet's maximum, as in "8 of 10 in the sheet". It returns "" if that maximum is
// unknown or is the total.
func describeScaled(score result.Points, total result.Total, sheetMax result.Points) string {
	if sheetMax == 0 || sheetMax == total.Max() {
		return ""
	}
	return fmt.Sprintf("%s of %s in the sheet", result.Scale(score, total.Max(), sheetMax), sheetMax)
}
