package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/dialect"
)

// remarks returns the notes that follow the faults in a report, and the leniencies: deviations from the exact
// output format that were accepted.
func (b builder) remarks() []Finding {
	var all []Finding
	if lines := wording.NonEmpty(b.heldRulesNote(), b.laterStagesNote(), b.unshownNote(), b.noPointsNote(), b.SearchNote, wording.WallClockLimitText(b.Result), b.examNote()); len(lines) > 0 {
		all = append(all, Finding{Text: lines})
	}
	// b.Risks, the reasons why the course may reject the program, already covers the leniencies that matter.
	if len(b.Leniencies) == 0 || len(b.Risks) > 0 && !b.detailed {
		return all
	}
	if b.Dialect == dialect.Course {
		return append(all, Finding{Title: "Accepted here, but the course compares exactly and may not accept it", Items: b.Leniencies})
	}
	return append(all, Finding{Title: "Accepted, but not exact (--strict would not accept it)", Items: b.Leniencies})
}

// laterStagesNote lists the stages that the student has not begun. If the program is unfinished, b.Step is the
// stage to write next. The note then leaves that stage out, and adds the later stages that crash.
func (b builder) laterStagesNote() string {
	if b.Step == nil {
		alreadyReported := len(b.NotBegun) == 1 && len(b.Mistakes) > 0 || wording.BehaviorIsUnwrittenStage(b.Result)
		if len(b.NotBegun) == 0 || alreadyReported || len(b.BrokenRules()) > 0 {
			return ""
		}
		return "Missing or not working yet: " + strings.Join(b.NotBegun, ", ") + "."
	}
	var parts []string
	if later := slices.DeleteFunc(slices.Clone(b.NotBegun), func(id string) bool { return id == b.Step.Stage }); len(later) > 0 {
		parts = append(parts, summarizeStages(later)+" missing or not working yet")
	}
	var crashing []string
	for _, c := range b.Cases {
		if c.Verdict == result.RunTimeError && c.Stage != b.Step.Stage && !c.Hidden && !slices.Contains(crashing, c.Stage) {
			crashing = append(crashing, c.Stage)
		}
	}
	if len(crashing) > 0 {
		parts = append(parts, "crashes in "+summarizeStages(crashing))
	}
	if len(parts) == 0 {
		return ""
	}
	return "For later: " + strings.Join(parts, "; ") + "."
}

func summarizeStages(stages []string) string {
	if len(stages) > 2 {
		return fmt.Sprintf("%s and %d more", stages[0], len(stages)-1)
	}
	return strings.Join(stages, " and ")
}

// unshownNote counts the diagnosed mistakes that the report leaves out, because no trace shows them alone.
func (b builder) unshownNote() string {
	_, leftOut := b.splitClaims()
	if leftOut == 0 || b.Step != nil || len(b.Rules) > 0 {
		return ""
	}
	pronoun := "them"
	if leftOut == 1 {
		pronoun = "it"
	}
	return "Not described, because no trace shows " + pronoun + " alone: " +
		wording.Plural(leftOut, "known mistake that fits", "known mistakes that fit") + " the output."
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
