package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases/dialect"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// remarks returns the sentences that follow the findings.
func (b builder) remarks(found []Finding, detailed bool) (all []string) {
	if b.Chosen != "" && !slices.Contains(b.Notes, b.ChosenNote()) {
		all = append(all, b.ChosenNote())
	}
	// If the grader failed only after scoring, its error is a remark and not a finding.
	if b.Verdict != result.JudgeError {
		all = append(all, labeled(graderFailed+": ", b.Error))
	}
	if detailed {
		all = slices.Concat(all, b.certainty(), []string{b.heldRulesNote(), b.laterStagesNote()})
	}
	all = append(all, b.otherWarnings(found)...)
	all = append(all, b.noPointsNote(), wording.SearchNote(b.Result, detailed),
		wording.WallClockLimitText(b.Result), b.examNote())
	// Leniencies are deviations from the exact output format that the grader accepted. Unless the report is detailed, mention
	// them only if the program passes and has no Risks. A failing program has more urgent faults, and the Risks already name
	// the deviations for which the online course may reject a program.
	if len(b.Leniencies) > 0 && (detailed || b.Verdict == result.Accepted && len(b.Risks) == 0) {
		label := "Accepted, but not exact (--strict would not accept it): "
		if b.Dialect == dialect.Course {
			label = "Accepted here, but the course compares exactly and may not accept it: "
		}
		all = append(all, label+strings.Join(b.Leniencies, "; "))
	}
	return wording.NonEmpty(all...)
}

// otherWarnings returns the compiler's warnings that could belong to any of several findings.
func (b builder) otherWarnings(found []Finding) (all []string) {
	for _, l := range b.Locations {
		hasLine := func(f Finding) bool { return slices.Contains(f.Locations, l) }
		if l.Evidence == result.EvidenceWarning && !slices.ContainsFunc(found, hasLine) {
			all = append(all, wording.LocationText(b.Result, l, "")+".")
		}
	}
	return all
}

// certainty returns the remarks of a detailed report on how sure the diagnosis is: whether the reported faults reproduce all
// of the program's output, and whether other mistakes fit that output too.
func (b builder) certainty() []string {
	claims := lists.Filter(b.Mistakes, result.Claim.IsShown)
	unshown := len(b.Mistakes) - len(claims)
	const same = "your program prints exactly what a program with these faults prints."
	var all []string
	switch {
	case len(b.Behavior) > 0 || slices.ContainsFunc(claims, func(c result.Claim) bool { return c.Rivalled }):
		all = []string{wording.Capitalized(same)}
	case len(claims) > 0 && claims[0].Certain:
		all = []string{"Certain: " + same}
	case len(claims) > 0 && !slices.ContainsFunc(claims, result.Claim.IsLikely):
		all = []string{"Our tests prove the named mistakes, but your program may have other faults too."}
	case len(claims) > 0:
		all = []string{"Likely: your program shows the named mistakes in our tests, but they do not explain all of its output."}
	}
	if unshown > 0 {
		return append(all, "Not described, because no trace shows it alone: "+textfmt.Plural(unshown, "known mistake that fits", "known mistakes that fit")+" the output.")
	}
	for _, ids := range b.PrintsTheSame {
		all = append(all, "It could also be "+strings.Join(ids, " and ")+", which prints the same.")
	}
	return all
}

// heldRulesNote returns a sentence on how many of the exercise's rules the program keeps, or "" if its replies were not
// checked rule by rule.
func (b builder) heldRulesNote() string {
	count := map[string]int{}
	for _, rule := range b.Rules {
		count[rule.State]++
	}
	if len(b.Rules) == 0 {
		return ""
	}
	text := fmt.Sprintf("%d of the %d rules held on our short traces", count[result.RuleHeld], len(b.Rules))
	if untested := count[result.RuleUntested]; untested > 0 {
		text += fmt.Sprintf("; %d could not be tested", untested)
	}
	return text + "."
}

// laterStagesNote lists the stages that the student has not begun, apart from the one to write next.
func (b builder) laterStagesNote() string {
	later := slices.DeleteFunc(slices.Clone(b.NotBegun), func(id string) bool { return b.Step != nil && id == b.Step.Stage })
	// A single missing stage needs no note, because its missing rule is already a finding.
	if len(later) == 0 || len(later) == 1 && b.Step == nil {
		return ""
	}
	return "For later: " + strings.Join(later, ", ") + " missing or not working yet."
}

func (b builder) noPointsNote() string {
	for _, stage := range b.Stages {
		if stage.ID == b.NextStage && stage.MaxScore == 0 {
			return fmt.Sprintf("The check fails because of %s, although those cases are worth no points.", cmp.Or(stage.Title, stage.ID))
		}
	}
	return ""
}

func (b builder) examNote() string {
	if b.Exam == nil {
		return ""
	}
	outcome := "was not passed"
	if b.Exam.Passed {
		outcome = "was passed"
	}
	return fmt.Sprintf("The exam %s. Its %d traces cover all %d transitions between the %d states of a small model.", outcome, b.Exam.Traces, b.Exam.Transitions, b.Exam.States)
}
