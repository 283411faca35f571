package cases

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"isrgrade/internal/inputfile"
)

// Case is a trace together with its name and the stage that it belongs to.
type Case struct {
	Name  string // unique within a suite; for example "3-shrink/exactly-lag-max"
	Stage string // a Stage's ID
	Trace *Trace
	// VariationOf is the name of the visible case that a hidden one repeats with other numbers, or "".
	VariationOf string

	IsLoaded    bool   // it comes from [Track.Load], and so is the user's
	LacksOutput bool   // it is a NAME.in without its replies
	Leftovers   string // the paths of an editor's copies of its files, which were skipped, separated by ", "
	Links       string // the paths of the symbolic links that were skipped in the folder that was loaded, separated by ", "
}

const (
	// MaxFileSize is the maximum size, in bytes, of a trace file or of a separate file of expected
	// output.
	MaxFileSize = 16 * inputfile.MiB
	// maxFolderSize limits the total size of the case files in a folder, because loaded cases take
	// many times their file size in memory. It is large enough for the 10,000 cases of default
	// length that `isrgrade gen` can write at most.
	maxFolderSize = 64 * inputfile.MiB
)

// checkSize refuses a folder whose cases are too large together, before any is read.
func checkSize(files fs.FS) error {
	var total int64
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !IsCaseFile(name, entry) || OriginalOf(files, name) != "" {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		// Count at most MaxFileSize for each file. A file that is too large by itself is reported
		// later, when it is read, with an error that names it.
		if total += min(info.Size(), MaxFileSize); total > maxFolderSize {
			return fmt.Errorf("together they are larger than the limit of %d MiB; give a folder with fewer cases", maxFolderSize/inputfile.MiB)
		}
		return nil
	})
}

// load reads every case in a folder. root is the folder's name in error messages.
func (t *Track) load(files fs.FS, root string) ([]Case, error) {
	var (
		read     []*caseFile
		problems Problems
	)
	leftovers := map[string][]string{} // by the name of their case
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !IsCaseFile(name, entry) {
			return err
		}
		if original := OriginalOf(files, name); original != "" {
			leftovers[withoutExtension(original)] = append(leftovers[withoutExtension(original)], path.Join(root, name))
			return nil
		}
		if isOutput(name) {
			return checkHasInput(files, name)
		}
		file, err := t.readCase(files, root, name)
		if syntax, invalid := errors.AsType[Problems](err); invalid {
			problems, err = append(problems, syntax...), nil
		} else if err == nil {
			problems = append(problems, file.wrongReplies()...)
		}
		read = append(read, file)
		if len(problems) >= maxProblems && slices.Contains(read, nil) { // advice on wrong replies needs all files
			return fs.SkipAll
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the cases in %s: %w", root, err)
	}
	if len(problems) > 0 {
		return nil, t.withAdvice(problems, read)
	}
	var found []Case
	for _, file := range read {
		c := t.caseOf(file)
		c.Leftovers = strings.Join(leftovers[c.Name], ", ")
		found = append(found, c)
	}
	if err := checkNames(found); err != nil {
		return nil, err
	}
	sortNumbered(found)
	return found, nil
}

// IsCaseFile reports whether [Track.Load] takes an entry of a folder for a case or its replies. That is so for a
// regular file that is neither hidden, nor Markdown, nor a README.
func IsCaseFile(name string, entry fs.DirEntry) bool {
	return entry.Type().IsRegular() && isCaseName(name)
}

func isCaseName(name string) bool {
	base := strings.ToLower(path.Base(name))
	stem, _, _ := strings.Cut(base, ".")
	extension := path.Ext(base)
	readme := stem == "readme" && extension != ".trace" && extension != inputExtension
	return stem != "" && extension != ".md" && !readme
}

// A caseFile is a valid trace with the replies that its author gives, which may be wrong.
type caseFile struct {
	name    string // within its folder
	path    string // for messages
	trace   *Trace
	outputs []outputFile
}

func (t *Track) readCase(files fs.FS, root, name string) (*caseFile, error) {
	text, err := inputfile.ReadFS(files, name, MaxFileSize)
	if err != nil {
		return nil, fmt.Errorf("read the case: %w", err)
	}
	file := &caseFile{name: name, path: path.Join(root, name)}
	if file.trace, err = t.Parse(file.path, text); err != nil {
		return nil, err
	}
	file.outputs, err = t.readOutputs(files, root, name)
	return file, err
}

// wrongReplies compares the given replies with those of the correct program.
func (f *caseFile) wrongReplies() Problems {
	expected := f.trace.Expected()
	for _, output := range f.outputs {
		if wrong := compareReplies(output.path, &Step{Replies: output.lines}, slices.Concat(expected...)); wrong != nil {
			return wrong
		}
	}
	if len(f.outputs) > 0 { // they replace any replies in the input
		return nil
	}
	var problems Problems
	for i := range f.trace.Steps {
		problems = append(problems, f.trace.Steps[i].CheckReplies(f.path, expected[i])...)
	}
	return problems
}

// caseOf returns the case of a file whose replies are right.
func (t *Track) caseOf(file *caseFile) Case {
	trace, stem := file.trace, withoutExtension(file.name)
	if len(file.outputs) > 0 {
		trace = trace.WithReplies()
	}
	hasReplies := len(file.outputs) > 0 || slices.ContainsFunc(trace.Steps, func(step Step) bool { return len(step.Replies) > 0 })
	return Case{Name: stem, Stage: t.stageOf(stem), Trace: trace, LacksOutput: path.Ext(file.name) == inputExtension && !hasReplies}
}

func withoutExtension(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }

// stageOf returns the stage that a case's top folder names. Other cases are the user's own.
func (t *Track) stageOf(name string) string {
	folder, _, _ := strings.Cut(name, "/")
	if t.StageIndex(folder) >= 0 {
		return folder
	}
	return OwnStage
}

func checkNames(found []Case) error {
	seen := map[string]bool{}
	for _, c := range found {
		if seen[c.Name] {
			return fmt.Errorf("two case files are named %s; rename one of them", c.Name)
		}
		seen[c.Name] = true
	}
	return nil
}

// compareReplies returns the first difference between the replies (output lines) that the file gives
// for a command and the expected ones.
func compareReplies(file string, step *Step, expected []string) Problems {
	for i := range max(len(step.Replies), len(expected)) {
		line := step.Line + 1 + i
		switch {
		case i >= len(step.Replies):
			return Problems{{file, line, "a reply is missing", fmt.Sprintf("the reference says %q", expected[i])}}
		case i >= len(expected):
			return Problems{{file, line, fmt.Sprintf("the reply is %q", step.Replies[i]), "the reference says nothing more"}}
		case step.Replies[i] != expected[i]:
			return Problems{{file, line, fmt.Sprintf("the reply is %q", step.Replies[i]), fmt.Sprintf("the reference says %q", expected[i])}}
		}
	}
	return nil
}
