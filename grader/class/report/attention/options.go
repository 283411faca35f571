package attention

import (
	"cmp"
	"fmt"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
)

// An Option is a decision, other than accepting, that ends the hold of one entry.
type Option struct {
	Text       string // its effect
	Flags      []string
	IsExample  bool // see [Decide]
	IsForClass bool // the command names no student
}

// anyNumber is the placeholder, in a printed command, for points that only the instructor can know.
const anyNumber = "N"

// option returns the option to add a part to the student's decision, with the score that this gives.
func (r StudentRecord) option(text string, part decision.Adjustment, flags ...string) Option {
	d, terms := r.Decided(), r.Notices.Terms
	decided := decision.Adjustment{Points: d.Points, Deduct: d.Deduct, Late: d.Late}.With(part).Of(terms.Total)
	if !r.Program().HasScore() {
		return Option{Text: text + ":", Flags: flags}
	}
	score := decided.FinalScore(r.Facts, r.Program().Measured(), terms)
	return Option{Text: fmt.Sprintf("%s, which gives %s:", text, score), Flags: flags}
}

func (r StudentRecord) lateOption(text string, delay late.Duration) Option {
	return r.option(text, decision.Adjustment{Late: &delay}, "--late", cmp.Or(delay.String(), "0"))
}

func anyLateOption() Option {
	const text = "to say how late it counts, such as 36h or 2d:"
	return Option{Text: text, Flags: []string{"--late", "TIME"}, IsExample: true}
}

// scoreWithoutDecision returns the value of [AttentionEntry.ScoreIfUndone].
func (r StudentRecord) scoreWithoutDecision() string {
	rule, known := r.Facts.Rule, r.Facts.Late
	isUnclear := rule.Takes(known.Min) != rule.Takes(known.Latest())
	if !r.HasProgram() || r.Result.Verdict == result.JudgeError || r.Decided().ChoosesProgram || isUnclear {
		return ""
	}
	return decision.Adjustment{}.FinalScore(r.Facts, r.Result.Measured(), r.Notices.Terms).String()
}

// pointsArgument returns a score for --points. Of 100 points, a bare number might be read as one of the sheet's.
func (r StudentRecord) pointsArgument(score result.Points) string {
	if r.Notices.Terms.Total == 0 {
		return score.String() + "%"
	}
	return score.String()
}

// optionChoices returns the commands for the options of the entries. Several reasons may offer the same one.
func (c Concern) optionChoices(out string) (all []Choice) {
	isOffered := map[string]bool{}
	for _, e := range c.Entries {
		for _, option := range e.Options {
			command := Decide{Out: out, IDs: []string{e.ID}, Flags: suggest.ShellWords(option.Flags)}
			command.IsExample = option.IsExample
			if option.IsForClass {
				command.IDs = nil
			} else if e.ID == "" {
				command.IDs = []string{"ID"}
			}
			if line := command.line(); !isOffered[line] {
				isOffered[line] = true
				all = append(all, Choice{option.Text, line})
			}
		}
	}
	return all
}
