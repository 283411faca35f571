package submission

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/internal/dialect"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// OtherDialect is a second dialect (a format of input and output) in which a program is tried if it passes
// no case in the first.
type OtherDialect struct {
	Suite, Whole *grader.Suite // like the fields of the same names in Grader
	// Switch selects what happens to a program that uses this dialect. If Switch is true, the program is
	// graded again with Suite. Otherwise its result only gets a note.
	Switch bool
	// Notes are added to the result if the program is graded again with Suite.
	Notes []string
}

// OtherTrack is a track that a program may have been written for.
type OtherTrack struct {
	ID    string
	Suite *grader.Suite
	Hint  string // the hint to show if the program passes Suite
}

// explainMismatch checks whether a program fails because it is empty, or because it was written for another
// dialect, another track, or another lesson of the course "Build Kafka". It records what it finds in the
// result.
func (g Grader) explainMismatch(ctx context.Context, runners []runner.Runner, program grader.Program, path string, result *grader.Result) error {
	if hasIOError(*result, hints.DoesNotExit) || hasIOError(*result, hints.DebugPrint) && result.PassedNothing() {
		return nil // it was written for this track, and further runs would fail for the same reason
	}
	if passedNoCase(*result) {
		if err := g.tryOtherDialectOrLesson(ctx, runners, program, sourceOf(path), result); err != nil {
			return err
		}
	}
	g.explainSilence(ctx, runners[0], program, result)
	switch {
	case result.Verdict == grader.Accepted:
	case !result.PassedNothing() && g.Elsewhere != nil: // Elsewhere loads the other tracks
		return g.noteOtherTrack(ctx, runners, program, sourceOf(path), result)
	case !result.PassedNothing() || len(result.Notes) > 0: // there is no mismatch, or a note already explains it
	case emptyFileHint(path) != "" && !printsAnything(*result):
		result.Hints = nil
		result.LeadWith(grader.IOError{ID: "empty-file", Title: "the file has no code", Hint: emptyFileHint(path)})
	case g.Elsewhere != nil:
		return g.tryOtherTracks(ctx, runners, program, result)
	}
	return nil
}

// retryOptions returns the options for trying a program in another dialect, track or lesson. One that has timed
// out will probably do so again, so it gets little time if a user is waiting.
func (g Grader) retryOptions(result grader.Result) grader.Options {
	options := g.Options
	userIsWaiting := options.MostTimeouts > 0 && options.Limits.Patience > 0 // these settings cut slow runs short
	if result.Verdict == grader.TimeLimitExceeded && userIsWaiting {
		options.Limits.CPU, options.Limits.Patience = min(options.Limits.CPU, time.Second), 2*time.Second
	}
	return options
}

// tryOtherDialectOrLesson checks whether a program that passes no case is for another dialect or lesson.
func (g Grader) tryOtherDialectOrLesson(ctx context.Context, runners []runner.Runner, program grader.Program, source sourceFile, result *grader.Result) error {
	if g.OtherDialect != nil {
		if err := g.tryOtherDialect(ctx, runners, program, source, result); err != nil || !passedNoCase(*result) {
			return err
		}
	}
	if note := g.otherLessonNote(ctx, runners[0], program, source, *result); note != "" {
		result.Notes = append(result.Notes, note)
	}
	return ctx.Err()
}

func (g Grader) tryOtherDialect(ctx context.Context, runners []runner.Runner, program grader.Program, source sourceFile, result *grader.Result) error {
	other, err := g.OtherDialect()
	if err != nil || other.Suite == nil {
		return err
	}
	answers, err := other.Suite.Answers(ctx, runners, program, g.retryOptions(*result)) // whether it prints replies
	name := other.Suite.Model().DialectName()
	if err != nil || !answers && !source.usesFieldNamesOf(other.Suite.Model(), g.Suite.Model()) {
		return err
	}
	if !other.Switch {
		result.OtherDialect = name
		result.Notes = append(result.Notes, fmt.Sprintf("The program uses the format of the dialect %s, but was graded in the dialect %s.", name, result.Dialect))
		return nil
	}
	*result, err = other.Suite.Grade(ctx, runners, program, g.Options, nil)
	result.Notes = append([]string{fmt.Sprintf("The program uses the %s's format, so it is checked with --dialect %s.", name, name)}, other.Notes...)
	return err
}

// tryOtherTracks adds a hint if a program that passes nothing passes another track.
func (g Grader) tryOtherTracks(ctx context.Context, runners []runner.Runner, program grader.Program, result *grader.Result) error {
	others, err := g.Elsewhere()
	if err != nil {
		return err
	}
	for _, other := range others {
		passes, err := other.Suite.Passes(ctx, runners, program, g.retryOptions(*result))
		if err != nil {
			return fmt.Errorf("try %s on another track: %w", program.Name, err)
		}
		if passes {
			result.LeadWith(grader.IOError{ID: "other-track", Title: "the program is for the track " + other.ID, Hint: other.Hint})
			return nil
		}
	}
	return nil
}

// noteOtherTrack adds a note if the program passes some cases but was written for another track, whose
// commands are a superset of this track's commands. The output cannot reveal that, so it looks for the
// extra commands in the program's source.
func (g Grader) noteOtherTrack(ctx context.Context, runners []runner.Runner, program grader.Program, source sourceFile, result *grader.Result) error {
	if g.OtherCommands == nil || !slices.ContainsFunc(g.OtherCommands(), source.mentions) { // avoid loading the other tracks' cases
		return nil
	}
	others, err := g.Elsewhere()
	if err != nil {
		return err
	}
	for _, other := range others {
		if !source.hasCommandsOf(other.Suite.Model(), g.Suite.Model()) {
			continue
		}
		passes, err := other.Suite.Passes(ctx, runners, program, g.Options)
		if passes {
			result.Notes = append(result.Notes, fmt.Sprintf("The program seems to be for the track %[1]s, but was graded on the track %[2]s. To check it there, add --track %[1]s.", other.ID, result.Track))
		}
		if passes || err != nil {
			return err
		}
	}
	return nil
}

// otherLessonNote returns a note that explains why a program from the course "Build Kafka" passes no case,
// for example because it was written for another lesson. It returns "" if it finds no reason.
func (g Grader) otherLessonNote(ctx context.Context, r runner.Runner, program grader.Program, source sourceFile, result grader.Result) string {
	if course, _, _ := toolchain.ReadCourse(source.courseFolder); source.courseFolder != "" && course.IsOther() { // another course
		return course.OtherNote()
	}
	if source.mentions(dialect.OlderEditionWord) { // a word that only an older edition of the lesson uses
		return "The program reads " + dialect.OlderEditionWord + ". " + dialect.OlderEdition
	}
	if result.Dialect != dialect.Course || result.OtherDialect != "" {
		return ""
	}
	const scopeNote = "isrgrade checks the lesson on replication only."
	g.Options = g.retryOptions(result)
	if lesson := g.lessonPassed(ctx, r, program, source.courseFolder); lesson != "" {
		return fmt.Sprintf("The program is for another lesson: it passes the first test in tests/%s. %s", lesson, scopeNote)
	}
	grammar := &g.Suite.Model().Grammar
	replyingCommand := grammar.Verbs[slices.IndexFunc(grammar.Verbs, func(v reference.Verb) bool { return v.Speaks })].Name
	if source.name != "" && !source.mentions(replyingCommand) && !source.mentions(g.Suite.Model().Word(reference.LabelISR)) && len(bytes.TrimSpace(source.text)) > 0 {
		return fmt.Sprintf("The program seems to be for another lesson: it has no command %s. %s", replyingCommand, scopeNote)
	}
	return ""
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

func printsAnything(result grader.Result) bool {
	return slices.ContainsFunc(result.Cases, func(c grader.CaseResult) bool { return c.Actual != "" })
}
