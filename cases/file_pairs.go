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
	"isrgrade/internal/wintext"
)

// A case may be a pair of files: NAME.in is the input, NAME.out or NAME.ans the output.

const inputExtension = ".in"

var outputExtensions = [...]string{".out", ".ans"}

// checkHasInput refuses the output of a pair that lacks its input.
func checkHasInput(files fs.FS, name string) error {
	input := withoutExtension(name) + inputExtension
	if _, err := fs.Stat(files, input); err != nil {
		return fmt.Errorf("%s has no %s; add that file, or remove %s", name, path.Base(input), path.Base(name))
	}
	return nil
}

// withOutputFile checks the output files of a pair against the reference, and returns the
// trace with its replies. A trace without an output file is returned unchanged.
func withOutputFile(trace *Trace, files fs.FS, root, name string) (*Trace, error) {
	stem, isInput := strings.CutSuffix(name, inputExtension)
	if !isInput {
		return trace, nil
	}
	for _, extension := range outputExtensions {
		text, err := inputfile.ReadFS(files, stem+extension, MaxFileSize)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read the case: %w", err)
		}
		given := Step{Replies: outputLines(string(wintext.Bytes(text)))}
		for i, line := range given.Replies {
			given.Replies[i] = trace.Model.InDialect(line) // convert to the output format in use, such as a course's
		}
		if wrong := compareReplies(path.Join(root, stem+extension), &given, slices.Concat(trace.Expected()...)); wrong != nil {
			return nil, wrong
		}
		trace = trace.WithReplies()
	}
	return trace, nil
}

// outputLines splits a file into lines, without blanks at the end of a line or empty lines at the end.
func outputLines(text string) []string {
	var lines []string
	for line := range strings.Lines(strings.TrimRight(text, " \t\r\n")) {
		lines = append(lines, strings.TrimRight(line, " \t\r\n"))
	}
	return lines
}

// sortNumbered sorts the cases numerically, so that 2 comes before 10, if all their names are
// numbers. Such names are usual for pairs of files.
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
