package trial

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/result"
)

// A Tolerance says which faults of output to overlook in the runs of one program, so that they do not hide its other
// faults. One run cannot settle that: a line may be a debug print or a garbled reply, and an exit status may be a slip
// or a crash. The zero value overlooks nothing.
type Tolerance struct {
	format     bool            // overlook the form of the replies
	extraLines bool            // overlook the lines that are no replies
	unasked    bool            // overlook a reply after every command; no run shows that only some commands get one
	repeats    bool            // overlook a repeat of the last reply; no run shows that it is printed only once
	harmless   map[string]bool // the outlines of the lines without which some run is right
	spelled    map[string]bool // the empty fields, such as "PENDING=none", that some run prints in the right form
	// silentExit overlooks an exit status that follows all replies, without an error message.
	silentExit bool
	// usualErrors holds the outlines of standard error in the runs with all replies, if no run exits with status 0.
	usualErrors map[string]bool
}

// ToleranceFor returns the tolerance for the faults of output that the runs show.
func ToleranceFor(runs []Run) Tolerance {
	t := Tolerance{harmless: map[string]bool{}, usualErrors: map[string]bool{}}
	neverEndsWell := !slices.ContainsFunc(runs, func(r Run) bool { return !r.EndedBadly() })
	t.unasked = !slices.ContainsFunc(runs, func(r Run) bool { return r.SkipsSomeCommand() })
	t.repeats = !slices.ContainsFunc(runs, func(r Run) bool { return r.AnswersLastOnce() })
	t.spelled = rightEmptyFields(runs)
	for _, r := range runs {
		if r.Output == nil || t.suspectsRule(r) {
			continue
		}
		r.Output = r.Output.Without(t.suspectsState)
		t.format = t.format || r.IsRewritten()
		if !r.HasAllReplies() {
			continue
		}
		t.extraLines = t.extraLines || r.Output.Has(tolerant.ExtraLine)
		t.learnHarmless(r)
		if !r.Output.Has(tolerant.ExitStatus) {
			continue
		}
		t.silentExit = t.silentExit || len(r.Outcome.Stderr) == 0
		if neverEndsWell {
			t.usualErrors[tolerant.Outline(string(r.Outcome.Stderr))] = true
		}
	}
	return t
}

// rightEmptyFields returns the right forms of the malformed empty fields in the runs, and whether each is printed too.
func rightEmptyFields(runs []Run) map[string]bool {
	printed := map[string]bool{}
	for _, r := range runs {
		if r.Output == nil {
			continue
		}
		for _, reply := range r.Output.Replies {
			for _, fault := range reply.Faults {
				if _, isKnown := printed[fault.Want]; !isKnown && fault.IsEmptyValue() {
					printsIt := func(r Run) bool { return r.printsWord(fault.Want) }
					printed[fault.Want] = slices.ContainsFunc(runs, printsIt)
				}
			}
		}
	}
	return printed
}

func (r *Run) printsWord(word string) bool {
	return slices.ContainsFunc(r.Lines, func(line string) bool { return slices.Contains(strings.Fields(line), word) })
}

// suspectsState reports whether a field is empty because of the program's state, as when it lists the members of a
// change that has none. A program that prints the right form elsewhere does not misspell it.
func (t Tolerance) suspectsState(fault tolerant.Fault) bool {
	return fault.IsEmptyValue() && t.spelled[fault.Want]
}

// suspectsRule reports whether the surplus replies of a run are no habit of the program, and so may be due to a rule.
func (t Tolerance) suspectsRule(r Run) bool {
	return !t.unasked && r.Output.Has(tolerant.UnaskedReply) || !t.repeats && r.Output.Has(tolerant.RepeatedReply)
}

// AnswersLastOnce reports whether the last command has a reply, and the run shows that the program does not repeat it:
// the run passes, or its surplus reply is an earlier one.
func (r *Run) AnswersLastOnce() bool {
	if len(r.Expected) == 0 || r.CommandOf(len(r.Expected)-1) != len(r.Trace.Steps)-1 {
		return false
	}
	if !r.Failed() {
		return true
	}
	replies := r.ReadReplies()
	last := len(replies) - 1
	return last >= len(r.Expected) && FieldValues(replies[last])["t"] != FieldValues(replies[last-1])["t"]
}

func (t Tolerance) learnHarmless(r Run) {
	var unknown []string
	for outline := range r.Output.Skipped {
		if !t.harmless[outline] {
			unknown = append(unknown, outline)
		}
	}
	if unknown == nil || !new(r.AsRead()).HasRightReplies() {
		return
	}
	for _, outline := range unknown {
		t.harmless[outline] = true
	}
}

// HasAllReplies reports whether r.Output has replies, and at least as many as were expected. Its other lines then
// cannot be replies in a wrong format.
func (r *Run) HasAllReplies() bool {
	return r.Output != nil && len(r.Output.Replies) >= max(1, len(r.Expected))
}

// SkipsSomeCommand reports whether the program printed all replies that it should, and yet fewer than there are
// commands.
func (r *Run) SkipsSomeCommand() bool {
	count := len(r.ReadReplies())
	isWhole := !r.EndedBadly() || r.Output.Has(tolerant.ExitStatus) && r.HasAllReplies() && r.repliesToLastCommand()
	return isWhole && count > 0 && count < len(r.Trace.Steps) &&
		r.HasFixedReplyCount() && !r.Output.Has(tolerant.UnaskedReply)
}

func (r *Run) repliesToLastCommand() bool {
	time, _ := r.Output.Replies[len(r.Output.Replies)-1].Value("t")
	return len(r.Trace.Steps) > 0 && time == strconv.FormatInt(r.Trace.Steps[len(r.Trace.Steps)-1].Command.Time, 10)
}

// IsZero reports whether there is nothing to overlook.
func (t Tolerance) IsZero() bool { return !t.format && !t.extraLines && !t.OverlooksExit() }

// OverlooksExit reports whether the program exits with a wrong status although it does not crash.
func (t Tolerance) OverlooksExit() bool { return t.silentExit || len(t.usualErrors) > 0 }

// Apply returns the run as it would be without the program's faults of output.
func (t Tolerance) Apply(r Run) Run {
	r = t.ApplyToLines(r)
	if !t.OverlooksExitOf(&r) {
		return r
	}
	r.Outcome.ExitCode = 0
	r.Outcome.Stderr = nil
	r.Verdict = result.Accepted
	if r.FirstDiff != nil {
		r.Verdict = result.WrongAnswer
	}
	return r
}

// ApplyToLines is like [Tolerance.Apply], but keeps how the run ended.
func (t Tolerance) ApplyToLines(r Run) Run {
	if r.Output == nil || t.suspectsRule(r) {
		return r
	}
	r.Output = r.Output.Skipping(t.harmless).Without(t.suspectsState)
	if !t.format && r.IsRewritten() || !t.extraLines && r.Output.Has(tolerant.ExtraLine) {
		return r
	}
	return r.AsRead()
}

// OverlooksExitOf reports whether the exit status of a run is a fault of output, and not a crash.
func (t Tolerance) OverlooksExitOf(r *Run) bool {
	if !r.Output.Has(tolerant.ExitStatus) {
		return false
	}
	if len(r.Output.Replies) >= len(r.Expected) {
		return len(t.usualErrors) > 0 || t.silentExit && len(r.Outcome.Stderr) == 0
	}
	return !r.HasFixedReplyCount() && t.usualErrors[tolerant.Outline(string(r.Outcome.Stderr))]
}
