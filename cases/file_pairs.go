package cases

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/internal/inputfile"
	"isrgrade/internal/suggest"
)

// A case may be a pair of files: NAME.in is the input, NAME.out or NAME.ans the output.

const inputExtension = ".in"

var outputExtensions = [...]string{".out", ".ans"}

// IsOutputFile reports whether a file is named like the output of a pair, and so holds no trace.
func IsOutputFile(name string) bool { return slices.Contains(outputExtensions[:], path.Ext(name)) }

// inputOf returns NAME.in for the name of an output file, NAME.out or NAME.ans.
func inputOf(output string) string { return WithoutExtension(output) + inputExtension }

// checkHasInput returns an error if the output file with the given name, NAME.out or NAME.ans, has no NAME.in beside it.
func checkHasInput(files fs.FS, name string) error {
	if _, err := fs.Lstat(files, inputOf(name)); err != nil {
		return fmt.Errorf("%s has no %s; add that file, or remove %s", name, path.Base(inputOf(name)), path.Base(name))
	}
	return nil
}

// An outputFile is a file NAME.out or NAME.ans, which holds the expected output for the input NAME.in.
type outputFile struct {
	path  string // the path that error messages show
	lines []string
}

// readOutputs reads NAME.out and NAME.ans, where they exist, for an input file NAME.in. For a file with any other extension
// it returns nil.
func (t *Track) readOutputs(files fs.FS, root, name string) ([]outputFile, error) {
	stem, isInput := strings.CutSuffix(name, inputExtension)
	if !isInput {
		return nil, nil
	}
	var outputs []outputFile
	for _, extension := range outputExtensions {
		text, err := inputfile.ReadFS(files, stem+extension, MaxFileSize)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read the case: %w", err)
		}
		lines := outputLines(string(inputfile.Decode(text)))
		for i, line := range lines {
			lines[i] = t.InDialect(line) // convert to the output format in use, such as a course's
		}
		outputs = append(outputs, outputFile{path.Join(root, stem+extension), lines})
	}
	return outputs, nil
}

// checkNotEmpty returns an error if a case has replies, but its output file has none.
func (t *Track) checkNotEmpty(file *caseFile) error {
	for _, output := range file.outputs {
		if len(output.lines) > 0 || len(file.trace.Output()) == 0 {
			continue
		}
		advice := "fill it with `" + suggest.Command("expect --track %s %s -o %s", t.ID, file.path, output.path) + "`"
		if t.Dialect != nil {
			advice += ", and add your --dialect if that is a file"
		}
		return Problems{{File: output.path, Line: 1, What: "the file is empty", Want: advice}}
	}
	return nil
}

// outputLines splits a file into lines, without blanks at the end of a line or empty lines at the end.
func outputLines(text string) []string {
	var lines []string
	for line := range strings.Lines(strings.TrimRight(text, " \t\r\n")) {
		lines = append(lines, strings.TrimRight(line, " \t\r\n"))
	}
	return lines
}

// sortNumbered sorts the cases numerically, so that 2 comes before 10, if all their names are numbers. Cases that consist of
// an input and an output file are often named like that: 1.in, 2.in and so on.
func sortNumbered(found []Case) {
	numbers := map[string]int{}
	for _, c := range found {
		number, err := strconv.Atoi(c.Name)
		if err != nil {
			return
		}
		numbers[c.Name] = number
	}
	slices.SortStableFunc(found, func(a, b Case) int { return cmp.Compare(numbers[a.Name], numbers[b.Name]) })
}
