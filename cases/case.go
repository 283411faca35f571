package cases

import (
	"cmp"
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
	// VariationOf is set for a hidden case that was made by changing the numbers of a visible case. It is the name of that
	// visible case. For all other cases it is "".
	VariationOf string
	// SecretName is the name that the generator gave to a hidden case, or "". It has the seed, and so must reach no
	// report. Stored results are tied to it.
	SecretName string

	// IsLoaded reports whether [Track.Load] read the case from the user's files. It is false for built-in and generated
	// cases.
	IsLoaded bool
	// LacksOutput reports whether the case is a file NAME.in that has no expected output, either in the file itself or in
	// NAME.out or NAME.ans.
	LacksOutput bool
	// Leftovers lists the backup copies of the case's files, such as NAME.in~, that were skipped when the case was loaded.
	// The paths are separated by ", ".
	Leftovers string
	// Links lists the symbolic links that were skipped anywhere in the folder from which the case was loaded. The paths are
	// separated by ", ".
	Links string
}

// HasAllRules reports whether the case with the given name is one of those in a track's last stage in which all rules
// meet.
func HasAllRules(name string) bool { return strings.Contains(name, "/all-rules-") }

const (
	// MaxFileSize is the maximum size, in bytes, of a trace file or of a separate file of expected
	// output.
	MaxFileSize = 16 * inputfile.MiB
	// MaxFolderSize limits the total size of the case files in a folder, because loaded cases take
	// many times their file size in memory. It is large enough for the 10,000 cases of default
	// length that `isrgrade gen` can write at most.
	MaxFolderSize = 64 * inputfile.MiB
)

// checkSize returns an error if the case files in a folder are together larger than MaxFolderSize. It looks only at
// their sizes, so that such a folder is refused before any file is read.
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
		if total += min(info.Size(), MaxFileSize); total > MaxFolderSize {
			return fmt.Errorf("together they are larger than the limit of %d MiB; give a folder with fewer cases",
				MaxFolderSize/inputfile.MiB)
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
	leftovers := map[string][]string{} // the paths of skipped backup copies, by the name of the case
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !IsCaseFile(name, entry) {
			return err
		}
		if original := OriginalOf(files, name); original != "" {
			leftovers[WithoutExtension(original)] = append(leftovers[WithoutExtension(original)], path.Join(root, name))
			return nil
		}
		if IsOutputFile(name) {
			return checkHasInput(files, name)
		}
		file, err := t.readCase(files, root, name)
		if syntax, invalid := errors.AsType[Problems](err); invalid {
			problems, err = append(problems, syntax...), nil
		} else if err == nil {
			problems = append(problems, file.wrongReplies()...)
		}
		read = append(read, file)
		// Stop at the limit on problems only if some file could not be parsed (a nil entry of read). Otherwise all problems
		// are wrong replies, and withAdvice needs every file to find the mistake that explains them.
		if len(problems) >= maxProblems && slices.Contains(read, nil) {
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

// IsCaseFile reports whether [Track.Load] treats an entry of a folder as a case or as a case's expected output. It does so
// for every regular file except hidden files, Markdown files, READMEs, the descriptions and settings of Kattis, and
// what Windows, version control and editors keep in a folder. The name is relative to the folder of cases.
func IsCaseFile(name string, entry fs.DirEntry) bool {
	return entry.Type().IsRegular() && isCaseName(name)
}

func isCaseName(name string) bool {
	base := strings.ToLower(path.Base(name))
	stem, _, _ := strings.Cut(base, ".")
	extension := path.Ext(base)
	readme := stem == "readme" && extension != ".trace" && extension != inputExtension
	kattis := extension == ".desc" || extension == ".hint" || base == "testdata.yaml" || base == "test_group.yaml"
	ofTool := slices.ContainsFunc(strings.Split(strings.ToLower(name), "/"), isNameOfTool)
	return stem != "" && extension != ".md" && !readme && !kattis && !ofTool
}

// isNameOfTool reports whether a tool has made the file or folder with this name, which is in lower case. Other folders
// whose names begin with a dot may hold cases.
func isNameOfTool(name string) bool {
	names := []string{"thumbs.db", "desktop.ini", ".git", ".hg", ".svn", ".idea", ".vscode", "__pycache__"}
	return slices.Contains(names, name)
}

// A caseFile is a parsed case file, together with the expected replies that its author wrote. The trace is valid, but the
// replies have not been checked yet and may be wrong.
type caseFile struct {
	name    string // the path relative to the folder that is being loaded
	path    string // the path that error messages show
	trace   *Trace
	outputs []outputFile
}

func (t *Track) readCase(files fs.FS, root, name string) (*caseFile, error) {
	text, err := inputfile.ReadFS(files, name, MaxFileSize)
	if err != nil {
		return nil, cmp.Or(archiveError(name), fmt.Errorf("read the case: %w", err))
	}
	file := &caseFile{name: name, path: path.Join(root, name)}
	if file.trace, err = t.Parse(file.path, text); err != nil {
		return nil, cmp.Or(archiveError(name), err)
	}
	if file.outputs, err = t.readOutputs(files, root, name); err != nil {
		return nil, err
	}
	if err := t.checkNotEmpty(file); err != nil {
		return nil, err
	}
	return file, nil
}

// wrongReplies compares the replies that the case's author wrote with those of the correct program, and returns the
// differences.
func (f *caseFile) wrongReplies() Problems {
	expected := f.trace.Expected()
	for _, output := range f.outputs {
		if wrong := compareReplies(output.path, &Step{Replies: output.lines}, slices.Concat(expected...)); wrong != nil {
			return wrong
		}
	}
	// If the case has a separate output file, any replies in the input file are ignored.
	if len(f.outputs) > 0 {
		return nil
	}
	var problems Problems
	for i := range f.trace.Steps {
		problems = append(problems, f.trace.Steps[i].CheckReplies(f.path, expected[i])...)
	}
	return problems
}

// caseOf converts a file to a Case. The caller must have checked the file's replies with wrongReplies.
func (t *Track) caseOf(file *caseFile) Case {
	trace, stem := file.trace, WithoutExtension(file.name)
	if len(file.outputs) > 0 {
		trace = trace.WithReplies()
	}
	hasReplies := len(file.outputs) > 0 || slices.ContainsFunc(trace.Steps, func(step Step) bool { return len(step.Replies) > 0 })
	return Case{Name: stem, Stage: t.stageOf(stem), Trace: trace, LacksOutput: path.Ext(file.name) == inputExtension && !hasReplies}
}

// WithoutExtension returns the name of the case that a file belongs to.
func WithoutExtension(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }

// stageOf returns the stage of the case with the given name, which is the first folder in that name, as in
// "3-shrink/exactly-lag-max". If that is not the id of a stage, it returns OwnStage.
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
