package trial

import (
	"bytes"
	"slices"
	"strings"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// Judge compares the program's output with the expected output, and sets r.Comparison, r.Verdict and r.Output. The
// caller must have set r.Outcome.
func (r *Run) Judge(output []byte, strict bool) {
	r.isStrict = strict
	r.Outcome = withExitOfDotnet(r.Outcome)
	r.compare(output)
	isPlain := len(r.Lines) > 0 && len(r.Replies) == len(r.Lines) && len(r.Lines) <= len(r.Expected)
	if !r.Failed() || isPlain && r.Outcome.ExitCode == 0 && !tolerant.JoinsBrokers(r.Trace, r.Replies) {
		return
	}
	printed := tolerant.Printed{Stdout: output}
	if r.Outcome.Ending == runner.Exited {
		printed.Stderr = r.Outcome.Stderr
		printed.ExitStatus = r.Outcome.ExitCode
	}
	r.Output = tolerant.Read(r.Trace, len(r.Expected), printed)
	r.isFlood = r.Output == nil
}

// withExitOfDotnet turns the signal with which .NET ends after an unhandled exception into the exit status that a shell
// shows for it. Other runtimes exit with a status then, and the same slip must cost the same points.
func withExitOfDotnet(o runner.Outcome) runner.Outcome {
	const statusOfAbort = 134
	if o.Signal == "SIGABRT" && bytes.Contains(o.Stderr, []byte("Unhandled exception. ")) {
		o.Ending = runner.Exited
		o.Signal = ""
		o.ExitCode = statusOfAbort
	}
	return o
}

func (r *Run) compare(output []byte) {
	r.Comparison = Compare(r.Trace, r.Expected, output, r.isStrict)
	r.Verdict = VerdictOf(r.Outcome)
	if r.Verdict == result.Accepted && r.FirstDiff != nil {
		r.Verdict = result.WrongAnswer
	}
	if r.WasKilled() && r.isOnlyCutShort() {
		r.FirstDiff = nil
	}
}

// isOnlyCutShort reports whether the output is right as far as it goes, but ends too early, perhaps inside a line.
func (r *Run) isOnlyCutShort() bool {
	d := r.FirstDiff
	if d == nil {
		return false
	}
	isUnfinishedLine := d.Line == len(r.Lines)-1 && slices.Contains(r.Leniencies, NoLastNewline)
	return d.Field == FieldMissing || isUnfinishedLine && strings.HasPrefix(d.Expected, d.Actual)
}

// AsRead returns the run as if the program had printed only the replies of r.Output, in the right format. Its Lines
// still quote each reply as it was printed. Points are never computed from such a run.
func (r Run) AsRead() Run {
	hasSplitReply := r.Output.Has(tolerant.UnreadableValue) && len(r.Lines) > len(r.Output.Replies)
	if !r.IsRewritten() && !r.Output.Has(tolerant.ExtraLine) && !hasSplitReply {
		return r
	}
	var repaired []byte
	for _, reply := range r.Output.Replies {
		text := reply.Printed
		if reply.IsComplete && len(reply.Faults) > 0 {
			text = r.Trace.Model.InDialect(reply.Text)
		}
		repaired = append(repaired, text+"\n"...)
	}
	r.compare(repaired)
	for i := range r.Lines {
		r.Lines[i] = r.Output.Replies[i].Printed
	}
	if d := r.FirstDiff; d != nil && d.Actual != "" {
		d.Actual = r.Lines[d.Line]
	}
	return r
}

// IsRewritten reports whether reading the output took more than to skip lines that are no replies.
func (r *Run) IsRewritten() bool {
	return r.Output.Has(tolerant.Prompt, tolerant.Separator, tolerant.LetterCase, tolerant.IsRewrite,
		tolerant.MissingNewline, tolerant.UnaskedReply, tolerant.RepeatedReply, tolerant.WrongStream)
}

// HasRightReplies reports whether every line is right, apart from leniencies.
func (r *Run) HasRightReplies() bool { return slices.Equal(r.NormalizedLines, r.Expected) }

// HasFixedReplyCount reports whether the number of replies follows from the commands alone, whatever the rules.
func (c *Case) HasFixedReplyCount() bool { return len(c.Trace.Model.Grammar.Replies) == 1 }

// ReadReplies returns all that is meant as a reply, in the handout's format. A field that cannot be read is left out.
func (r *Run) ReadReplies() (replies []string) {
	if r.Output == nil {
		return r.Replies
	}
	for _, reply := range r.Output.Replies {
		replies = append(replies, reply.Text)
	}
	return replies
}

// AnswersLike reports whether two runs of one case print the same replies. They may differ in what cannot change the
// score: an order that the comparison accepts, or text that is wrong either way, such as the address of an object.
func (r *Run) AnswersLike(other *Run) bool {
	if r.isStrict {
		return slices.Equal(r.Lines, other.Lines)
	}
	if slices.Equal(r.NormalizedLines, other.NormalizedLines) {
		return true
	}
	replies := r.ReadReplies()
	return r.Output != nil && len(replies) > 0 && slices.EqualFunc(replies, other.ReadReplies(), haveSameValues)
}

// haveSameValues compares two replies without regard to the order within their lists.
func haveSameValues(a, b string) bool {
	sorted := func(word string) []string {
		return slices.Sorted(strings.FieldsFuncSeq(word, func(c rune) bool { return c == '=' || c == ',' }))
	}
	isSame := func(x, y string) bool { return slices.Equal(sorted(x), sorted(y)) }
	return slices.EqualFunc(strings.Fields(a), strings.Fields(b), isSame)
}
