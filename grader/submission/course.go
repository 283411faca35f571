package submission

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/internal/dialect"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// OtherDialect is the dialect that a program is tried in if it passes nothing.
type OtherDialect struct {
	Suite, Whole *grader.Suite // as in Grader
	// Switch grades a program that answers in it with Suite; otherwise it only gets a note.
	Switch bool
	// Notes go with the result of Suite.
	Notes []string
}

// tryOtherDialect looks whether a program that passes nothing is written in the other dialect.
func (g Grader) tryOtherDialect(ctx context.Context, runners []runner.Runner, program grader.Program, source sourceFile, result *grader.Result) error {
	other, err := g.OtherDialect()
	if err != nil || other.Suite == nil {
		return err
	}
	answers, err := other.Suite.Answers(ctx, runners, program, g.Options)
	name := other.Suite.Model().DialectName()
	if err != nil || !answers && !source.namesFieldsOf(other.Suite.Model(), g.Suite.Model()) {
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

// sourceFile is the one source file of a submission; the zero value if it has no such file.
type sourceFile struct {
	name   string
	text   []byte
	folder string // of the course, or ""
}

// maxSource is how much of a source file is read, in bytes.
const maxSource = 1 << 20

// sourceOf gives a lone file or the entry point of a course folder.
func sourceOf(path string) sourceFile {
	folder := filepath.Dir(path)
	if inner, found := toolchain.CourseFolder(path); found {
		course, _, _ := toolchain.ReadCourse(inner) // the program was built from it
		folder, path = inner, filepath.Join(inner, course.Entrypoint)
	}
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return sourceFile{}
	}
	file, err := os.Open(path)
	if err != nil {
		return sourceFile{}
	}
	defer file.Close()
	text, _ := io.ReadAll(io.LimitReader(file, maxSource)) // what was read is enough for a guess
	source := sourceFile{name: filepath.Base(path), text: text}
	if _, found, _ := toolchain.ReadCourse(folder); found {
		source.folder = folder
	}
	return source
}

func (s sourceFile) has(word string) bool { return bytes.Contains(s.text, []byte(word)) }

// hasCommandsOf says that the source names every command of a track that has some which the other lacks.
func (s sourceFile) hasCommandsOf(model, other *reference.Model) bool {
	more := false
	for _, verb := range model.Grammar.Verbs {
		if !s.has(verb.Name) {
			return false
		}
		more = more || !slices.ContainsFunc(other.Grammar.Verbs, func(v reference.Verb) bool { return v.Name == verb.Name })
	}
	return more
}

// namesFieldsOf says that the source has a field that only the first model's replies have,
// and none that only the second's have. That tells the dialect of a program that prints nothing.
func (s sourceFile) namesFieldsOf(model, other *reference.Model) bool {
	own, foreign := false, false
	for _, field := range model.Grammar.Replies[0].Fields {
		if word, otherWord := model.Word(field.Label), other.Word(field.Label); !strings.EqualFold(word, otherWord) {
			own, foreign = own || s.has(word+"="), foreign || s.has(otherWord+"=")
		}
	}
	return own && !foreign
}

// lineEndNote warns of line ends that isrgrade accepts and the course's script does not. On
// Windows they come from the runtime, and the hosted grader will not see them.
func lineEndNote(result grader.Result) []string {
	if !result.PrintsCRLF || result.Dialect != dialect.Course || runtime.GOOS == "windows" {
		return nil
	}
	return []string{`The program ends its lines with \r\n (CRLF). isrgrade accepts that, but the course's run_tests.sh compares exactly and may not. End them with \n.`}
}

// causeNote says why a program passes nothing, if the course is the cause; "" otherwise.
func (g Grader) causeNote(ctx context.Context, on runner.Runner, program grader.Program, source sourceFile, result grader.Result) string {
	if course, _, _ := toolchain.ReadCourse(source.folder); source.folder != "" && course.IsOther() {
		return course.OtherNote()
	}
	if source.has(dialect.OlderEditionWord) {
		return "The program reads " + dialect.OlderEditionWord + ". " + dialect.OlderEdition
	}
	if result.Dialect != dialect.Course || result.OtherDialect != "" {
		return ""
	}
	const next = "isrgrade checks the lesson on replication only."
	if lesson := g.lessonPassed(ctx, on, program, source.folder); lesson != "" {
		return fmt.Sprintf("The program is for another lesson: it passes the first test in tests/%s. %s", lesson, next)
	}
	grammar := &g.Suite.Model().Grammar
	speaker := grammar.Verbs[slices.IndexFunc(grammar.Verbs, func(v reference.Verb) bool { return v.Speaks })].Name
	if source.name != "" && !source.has(speaker) && !source.has(g.Suite.Model().Word(reference.LabelISR)) && len(bytes.TrimSpace(source.text)) > 0 {
		return fmt.Sprintf("The program seems to be for another lesson: it has no command %s. %s", speaker, next)
	}
	if printsAnything(result) || result.Verdict != grader.WrongAnswer {
		return ""
	}
	return fmt.Sprintf("The program prints nothing yet. If it is for another lesson, replace it first. For each %s it must print one line, such as: %s",
		speaker, result.Cases[0].Expected)
}

// lessonPassed gives the other lesson of a course folder whose first test the program passes.
// Only the user's own folder is trusted with that.
func (g Grader) lessonPassed(ctx context.Context, on runner.Runner, program grader.Program, folder string) string {
	if folder == "" || !g.Local {
		return ""
	}
	lessons, _ := os.ReadDir(filepath.Join(folder, "tests")) // without them there is no answer
	for _, lesson := range lessons {
		test := filepath.Join(folder, "tests", lesson.Name(), "1")
		input, errIn := inputfile.Read(test+".in", cases.MaxFileSize)
		want, errOut := inputfile.Read(test+".out", cases.MaxFileSize)
		if errIn != nil || errOut != nil || len(bytes.TrimSpace(want)) == 0 || strings.HasSuffix(lesson.Name(), dialect.LessonSuffix) {
			continue
		}
		outcome, err := on.Run(ctx, program.Spec, input, g.Options.Limits)
		if err != nil || outcome.Ending != runner.Exited {
			return ""
		}
		if slices.Equal(strings.Fields(string(outcome.Stdout)), strings.Fields(string(want))) {
			return lesson.Name()
		}
	}
	return ""
}
