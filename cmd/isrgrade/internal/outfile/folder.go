package outfile

import (
	"os"
	"path/filepath"
	"slices"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/collect"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// CheckFolder returns an error if grading a class into the folder out would replace or remove an input, or a file that
// no earlier run wrote. Package class does the writing.
func (in Inputs) CheckFolder(out string) error {
	if slices.ContainsFunc(in, func(input string) bool { return osfile.SameFile(input, out) }) {
		return refusal(out, "an input of this command") // the reports would be read as cases
	}
	files, isOutput := collect.OutputFiles(out)
	for _, name := range files {
		if info, err := os.Lstat(name); !isOutput && err == nil && (info.Size() > 0 || info.IsDir()) {
			return usage.Errorf("%s is not an output folder of isrgrade, and would lose %s; give a new folder",
				out, textfmt.Visible(name))
		}
	}
	return in.Check(files...)
}

// OutputFolderOf returns the output folder to whose reports or state the named file belongs, or "".
func OutputFolderOf(name string) string {
	path := osfile.RealPath(name)
	for _, up := range []string{"..", "../.."} {
		out := filepath.Join(path, up)
		if files, isOutput := collect.OutputFiles(out); isOutput && slices.Contains(files, path) {
			return out
		}
	}
	return ""
}
