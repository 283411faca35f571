package submission

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// OtherDialect is a second dialect in which a program is tried if it passes
// no case in the first.
type OtherDialect struct {
	Suite, Whole *grader.Suite // like the fields of the same names in Grader
	// Switch selects what happens to a program that uses this dialect. If Switch is true, the program is
	// graded again with Suite. Otherwise its result only gets a note.
	Switch bool
	// Notes are added to the result if the program is graded again with Suite.
	Notes []string
}

// A mismatch explains a failure that is not due to a wrong rule: the program is empty or silent, or was written for another
// dialect, track or lesson. For a program that passes, it can say that the program also implements another track.
type mismatch struct {
	notes      []string
	cause      *result.Hint // the fault to fix first
	onlyHint   bool         // show only the hint of cause, which makes all other hints pointless
	isForOther bool         // the program was written for another exercise, which no edit fixes

	alsoTrack string // the track whose commands the program answers too, or ""
	// notBegun is the first stage, if the program answers only the commands of the track that this one extends.
	notBegun []string
}

// otherExerciseMismatch returns the mismatch for a program that was written for another course, edition, lesson,
// dialect or track. The kind, the title and the hint become its cause, which tells the student what to do, and the
// notes give the evidence.
func otherExerciseMismatch(kind, title, hint string, notes ...string) mismatch {
	return mismatch{notes: notes, cause: &result.Hint{Kind: kind, Title: title, Problem: hint}, isForOther: true}
}

// explainMismatch checks whether a program fails because it is empty or silent, or because it was written for another
// dialect, another track, or another lesson of the course "Build Kafka".
func (g Grader) explainMismatch(ctx context.Context, runners []runner.Runner, program grader.Program, path string, r result.Result) (mismatch, error) {
	if r.Verdict == result.Accepted {
		return g.extendingTrack(ctx, runners[0], program)
	}
	first, _ := r.Hints.ToFixFirst()
	if first.Kind == hints.DoesNotExit || first.Kind == hints.DebugPrint && r.PassedNothing() {
		return mismatch{}, nil // the program is for this track, and further runs would fail for the same reason
	}
	source := sourceOf(path)
	g.Options = g.retryOptions(r.Verdict == result.TimeLimitExceeded)
	if hint := source.emptyFileHint(); hint != "" && r.PassedNothing() && !printsAnything(r) {
		cause := result.Hint{Kind: "empty-file", Title: "the file has no code", Problem: hint}
		return mismatch{cause: &cause, onlyHint: true}, nil
	}
	if cause := g.explainOwnModule(program, path, r); cause != nil {
		return causeOfFirstFailure(*cause, r), nil
	}
	if cause := explainHabitOfC(program, r); cause != nil {
		return causeOfFirstFailure(*cause, r), nil
	}
	if cause := g.explainUnportableInput(ctx, runners[0], program, r); cause != nil {
		return causeOfFirstFailure(*cause, r), nil
	}
	found := g.otherLesson(ctx, runners[0], program, source, r)
	if found.cause != nil {
		return found, ctx.Err()
	}
	if r.OtherDialect != "" { // the result already has a note that names the dialect
		hint := fmt.Sprintf("Read and print the format of the dialect %s, or check the program with --dialect %s", r.Dialect, r.OtherDialect)
		title := "the program uses the format of the dialect " + r.OtherDialect
		return otherExerciseMismatch("other-dialect", title, hint, found.notes...), ctx.Err()
	}
	found.cause = g.explainSilence(ctx, runners[0], program, r)
	switch {
	case !r.PassedNothing():
		other, err := g.otherTrackOf(ctx, runners, program, new(allSourcesOf(program)))
		if other != nil {
			found = other.mismatch("It has all the commands of that track, and passes its first cases", found.notes)
			found.notes = append(found.notes, other.note(r.Track))
		}
		return found, err
	case len(r.Notes) == 0: // a note would mean that the program is already known to use this track's other dialect
		other, err := g.otherTrackOf(ctx, runners, program, nil)
		if other != nil && g.TrackIsChosen && r.Step != nil && len(extraCommands(other.Suite.Model(), g.Suite.Model())) == 0 {
			found.notes = append(found.notes, "So far, the program answers the commands of the track "+other.ID+", which this one extends.")
			found.notBegun = []string{r.Step.Stage}
		} else if other != nil {
			found = other.mismatch(other.Hint, found.notes)
		}
		return found, err
	}
	return found, ctx.Err()
}

// causeOfFirstFailure returns the mismatch for a cause that explains the first failed case. A report then shows that
// case as its example, and not as a further fault.
func causeOfFirstFailure(cause result.Hint, r result.Result) mismatch {
	at := slices.IndexFunc(r.Cases, func(c result.CaseResult) bool { return !c.Hidden && c.Verdict != result.Accepted })
	if at >= 0 {
		cause.Case = r.Cases[at].Name
	}
	return mismatch{cause: &cause, onlyHint: true}
}

// retryOptions returns the options for trying a program in another dialect, track or lesson. One that has timed
// out will probably do so again, so it gets little time if a user is waiting.
func (g Grader) retryOptions(timedOut bool) grader.Options {
	options := g.Options
	userIsWaiting := options.MaxTimeouts > 0 && options.Limits.Patience > 0 // these settings cut slow runs short
	if timedOut && userIsWaiting {
		options.Limits.CPU = min(options.Limits.CPU, time.Second)
		options.Limits.Linger = time.Second
	}
	return options
}

// usedDialect is the alternative dialect (Grader.OtherDialect) that a program was found to use. The zero value means that
// the program does not use it.
type usedDialect struct {
	OtherDialect
	likeStarter bool // a quick test suggests that the program is the unchanged starter code
}

// otherDialectOf returns the alternative dialect (Grader.OtherDialect) if the program prints replies in it, or if its source
// spells the output fields as that dialect does. Otherwise it returns the zero value.
func (g Grader) otherDialectOf(ctx context.Context, runners []runner.Runner, program grader.Program, options grader.Options, source sourceFile) (usedDialect, error) {
	if g.OtherDialect == nil {
		return usedDialect{}, nil
	}
	other, err := g.OtherDialect()
	if err != nil || other.Suite == nil {
		return usedDialect{}, err
	}
	screened, err := cmp.Or(other.Whole, other.Suite).Visible().Screening(ctx, runners, program, options)
	if err != nil || !screened.Answers && !source.usesFieldNamesOf(other.Suite.Model(), g.Suite.Model()) {
		return usedDialect{}, err
	}
	return usedDialect{other, screened.Result.Starter}, nil
}

// dialectFinding is what a result says about a program that uses the alternative dialect (Grader.OtherDialect).
type dialectFinding struct {
	name  string // the name of the program's dialect; "" if the program was graded again in it
	notes []string
}

func (d usedDialect) finding(first *grader.Suite) dialectFinding {
	name := d.Suite.Model().DialectName()
	if d.Switch {
		return dialectFinding{notes: append([]string{fmt.Sprintf("The program uses the %s's format, so it is checked with --dialect %s.", name, name)}, d.Notes...)}
	}
	return dialectFinding{name, []string{fmt.Sprintf("The program uses the format of the dialect %s, but was graded in the dialect %s.", name, first.Model().DialectName())}}
}

// otherLesson finds out whether a program passes no case because it was written for another course, edition or
// lesson than the one on replication in "Build Kafka". If not, it returns the zero value.
func (g Grader) otherLesson(ctx context.Context, r runner.Runner, program grader.Program, source sourceFile, graded result.Result) mismatch {
	const (
		scopeNote = "isrgrade checks the lesson on replication only."
		advice    = `Check your program for the lesson on replication of "Build Kafka" instead; isrgrade starter writes one to begin with`
	)
	if !passedNoCase(graded) {
		return mismatch{}
	}
	model := g.Suite.Model()
	replyingCommand := model.Grammar.Verbs[slices.IndexFunc(model.Grammar.Verbs, func(v reference.Verb) bool { return v.Speaks })].Name
	isForThisLesson := source.mentions(replyingCommand) || allSourcesOf(program).mentions(replyingCommand) || source.mentions(model.Word(reference.LabelISR))
	if course, _, _ := toolchain.ReadCourse(source.courseFolder); source.courseFolder != "" && course.IsOther() {
		if isForThisLesson {
			return mismatch{notes: []string{course.OtherNote()}}
		}
		return otherExerciseMismatch("other-course", "the program is for another course", advice, course.OtherNote())
	}
	// The older edition's word alone proves nothing, since a program for this edition may use it as the name of a constant. So
	// also require that the source lacks the first keyword of this edition's header.
	if source.mentions(dialect.OlderEditionWord) && !source.mentions(model.Grammar.Header[0].Name) {
		note := "The program reads " + dialect.OlderEditionWord + ". " + dialect.OlderEdition
		return otherExerciseMismatch("other-edition", "the program is for an older edition of the course", advice, note)
	}
	if graded.Dialect != dialect.Course || graded.OtherDialect != "" {
		return mismatch{}
	}
	if lesson := g.lessonPassed(ctx, r, program, source.courseFolder); lesson != "" {
		note := fmt.Sprintf("The program is for another lesson: it passes the first test in tests/%s. %s", lesson, scopeNote)
		return otherExerciseMismatch("other-lesson", "the program is for another lesson", advice, note)
	}
	if source.name == "" || isForThisLesson {
		return mismatch{}
	}
	note := fmt.Sprintf("The program seems to be for another lesson: it has no command %s. %s", replyingCommand, scopeNote)
	title := "the program has no command " + replyingCommand + ", so it seems to be for another lesson"
	return otherExerciseMismatch("other-lesson", title, advice, note)
}

// lessonPassed runs the program on the first test of each other lesson in a course folder. It returns the name
// of the first lesson whose test passes, or "". It reads these tests only if the folder is the user's own
// (g.Local).
func (g Grader) lessonPassed(ctx context.Context, r runner.Runner, program grader.Program, folder string) string {
	if folder == "" || !g.Local {
		return ""
	}
	lessons, _ := os.ReadDir(filepath.Join(folder, "tests")) // if the folder cannot be read, no lesson is found
	for _, lesson := range lessons {
		test := filepath.Join(folder, "tests", lesson.Name(), "1")
		input, errIn := inputfile.Read(test+".in", cases.MaxFileSize)
		want, errOut := inputfile.Read(test+".out", cases.MaxFileSize)
		if errIn != nil || errOut != nil || len(bytes.TrimSpace(want)) == 0 || strings.HasSuffix(lesson.Name(), dialect.LessonSuffix) {
			continue
		}
		outcome, err := r.Run(ctx, program.Spec, input, g.Options.Limits)
		if err != nil || outcome.Ending != runner.Exited {
			return ""
		}
		if slices.Equal(strings.Fields(string(outcome.Stdout)), strings.Fields(string(want))) {
			return lesson.Name()
		}
	}
	return ""
}

func printsAnything(r result.Result) bool {
	return slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool { return c.Actual != "" })
}
