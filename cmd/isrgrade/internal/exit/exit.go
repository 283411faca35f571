// Package exit maps the outcome of a command to its exit status and its error message.
package exit

import (
	"context"
	"errors"
	"fmt"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// The exit statuses.
const (
	Passed      = 0
	Failed      = 1
	Usage       = 2
	JudgeError  = 3
	Interrupted = 130 // as shells report SIGINT
)

// ErrNotPassed sets the exit status 1. It is not printed, because the report shows what failed.
var ErrNotPassed = errors.New("not passed")

// Status maps an error to an exit status. An error of an unknown type counts as a judge error, that
// is, a failure of the grader itself.
func Status(ctx context.Context, err error) int {
	switch {
	case err == nil:
		return Passed
	case errors.Is(err, ErrNotPassed):
		return Failed
	case isUsage(err):
		return Usage
	case ctx.Err() != nil:
		return Interrupted
	default:
		return JudgeError
	}
}

// Message returns the text to print for an error.
func Message(ctx context.Context, err error) string {
	if usageErr, ok := errors.AsType[*toolchain.UsageError](err); ok {
		return usageErr.Error() // this error already names the program
	}
	if is[*batch.InterruptedError](err) {
		return err.Error() // this error explains how to continue
	}
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return "interrupted"
	}
	return err.Error()
}

// is reports whether err is or wraps an error of type T.
func is[T error](err error) bool {
	_, found := errors.AsType[T](err)
	return found
}

func isUsage(err error) bool {
	return is[usage.Error](err) || is[*cases.SyntaxError](err) || is[*toolchain.UsageError](err) ||
		is[reference.UnknownMistakeError](err) || is[reference.UnknownVariantError](err) ||
		is[reference.ConflictError](err)
}

// ClassError converts an error of a command for a class to a usage error if the user can correct it.
func ClassError(err error) error {
	unknown, isUnknown := errors.AsType[*students.UnknownIDError](err)
	switch {
	case is[*batch.InterruptedError](err):
		return fmt.Errorf("%w; nothing is lost; run the same command to continue", err)
	case isUnknown && len(unknown.Near) == 0: // the error has no suggestion of its own, so add the most similar known id
		return usage.Errorf("%w%s", err, usage.DidYouMean(textfmt.Visible(reference.Nearest(unknown.ID, unknown.Known))))
	case isUnknown, is[*refusal.Error](err), is[*folder.BusyError](err),
		is[*folder.OutputError](err), is[*manifest.OtherTrackError](err),
		is[*folder.NewerError](err), is[*batch.OtherExerciseError](err):
		return usage.Wrap(err)
	default:
		return err
	}
}

// AskWhichAssignment adds to the error its outcome and both ways on. The argument inNewFolder is the refused command
// with another output folder.
func AskWhichAssignment(other *session.OtherAssignmentError, outcome, inNewFolder string) error {
	const text = "%w; %s\n  for another assignment, use a new folder: %s\n" +
		"  if these are resubmissions, whose scores are to replace the written grades, " +
		"accept them and then repeat this command: %s"
	accept := textfmt.Visible(suggest.Command("decide %s --accept", other.Out))
	return usage.Errorf(text, other, outcome, inNewFolder, accept)
}

// ClassVerdict returns the error that determines the exit status after grading a class. A failure of the
// grader takes precedence over failed submissions.
func ClassVerdict(done session.Report) error {
	summary, advice := done.Summary, "run the same command to retry"
	if done.FailedIn != nil {
		advice = "remove the cause, repeat the batch that wrote " + textfmt.JoinAnd(done.FailedIn) + ", and merge again"
	}
	if failed := summary.Verdicts[result.JudgeError]; failed > 0 {
		others := ""
		if failed < summary.Count {
			others = " and graded the others"
		}
		return fmt.Errorf("the grader failed on %d of %s%s; %s",
			failed, textfmt.Plural(summary.Count, "submission", "submissions"), others, advice)
	}
	if summary.Verdicts[result.Accepted] < summary.Count {
		return ErrNotPassed
	}
	return nil
}

// VerdictError returns the error that sets the exit status of a check.
func VerdictError(r result.Result) error {
	switch r.Verdict {
	case result.Accepted:
		return nil
	case result.JudgeError:
		return fmt.Errorf("the grader failed, not the program: %s", r.Error)
	default:
		return ErrNotPassed
	}
}
