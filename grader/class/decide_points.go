package class

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// This file decides what a number in "isrgrade decide" is a number of.

// A unit says how "isrgrade decide" reads a bare number in one output folder.
type unit struct {
	total result.Total
	// sheetMaxima holds the result of [otherMaxima] if the settings state no total. Otherwise it is nil.
	sheetMaxima []result.Points
}

// unitOf returns the unit of a run. The roster may be nil.
func unitOf(m manifest.Manifest, store decision.Store, roster *folder.Roster) unit {
	u := unit{total: m.Total}
	if !m.StatesTotal() {
		u.sheetMaxima = otherMaxima(store.Sheets, roster, m.Total)
	}
	return u
}

// isAmbiguous reports whether a bare number could be meant as points of the sheet.
func (u unit) isAmbiguous(number result.Points) bool {
	return 0 < number && u.sheetMaxima != nil && number <= slices.Max(u.sheetMaxima)
}

// argument returns points of the total as "isrgrade decide" takes them.
func (u unit) argument(number result.Points) string {
	if u.isAmbiguous(number) { // The total is 100.
		return number.String() + "%"
	}
	return number.String()
}

// PointsArgument returns points of the assignment as the value of "isrgrade decide --points" or "--deduct".
func (b Grades) PointsArgument(points result.Points) string {
	return unitOf(b.run, b.store, &b.roster).argument(points)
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
	percentages := unit{sheetMaxima: []result.Points{math.MaxInt64}}
	possible := lists.Filter(u.sheetMaxima, func(maximum result.Points) bool { return number <= maximum })
	for _, maximum := range append(possible, u.total.Max()) {
		flags := percentages.flagsOf(request.Adjustment.Of(result.NewTotal(maximum)))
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
	for _, maximum := range u.sheetMaxima {
		maxima = append(maxima, maximum.String())
	}
	sheetMax := strings.Join(maxima, " or ")
	file := textfmt.Visible(s.previous.Relocate(s.previous.Config.Path, s.plan.Out))
	file = cmp.Or(file, "grading.yaml, which isrgrade init writes")
	const advice = "to use the sheet's points everywhere, set points: %s in %s, and run batch again"
	lines = append(lines, fmt.Sprintf(advice, sheetMax, file))
	what := fmt.Sprintf("the results are of %s points, and the sheet is of %s", u.total, sheetMax)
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
		return requestError("add --bonus if you mean that", "%s%% is more than all points", wanted.Points)
	}
	advice := "add --bonus if you mean that"
	if *wanted.Points <= result.Hundred {
		advice = fmt.Sprintf("for a percentage, give --points %s%%; or add --bonus if you mean points", wanted.Points)
	}
	const problem = "%s points are more than the maximum of %s"
	return requestError(advice, problem, wanted.Points, wanted.OutOf)
}

// describeScaled converts a score to a sheet's maximum, as in "8 of 10 in the sheet". It takes the result of
// [otherMaxima], and returns "" unless that is a single maximum.
func describeScaled(score result.Points, total result.Total, maxima []result.Points) string {
	if len(maxima) != 1 {
		return ""
	}
	return fmt.Sprintf("%s of %s in the sheet", result.Scale(score, total.Max(), maxima[0]), maxima[0])
}
