package setup

import (
	"os"
	"path/filepath"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// Only the grading.yaml of the current folder is read unasked. One in another folder may belong to the assignment or
// not, so the commands that would otherwise take the defaults ask.

// FileNear returns the grading.yaml of the first of the folders that has one with any text, or "".
func FileNear(folders ...string) string {
	for _, folder := range folders {
		name := filepath.Join(folder, config.FileName)
		if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() && info.Size() > 0 {
			return name
		}
	}
	return ""
}

// FileAbove is like [FileNear] for the folders above the current one, from the nearest to the root.
func FileAbove() string {
	var folders []string
	up := ".."
	for dir := osfile.RealPath("."); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		folders = append(folders, up)
		up = filepath.Join(up, "..")
	}
	return FileNear(folders...)
}

// AskForFile returns an error that asks whether a settings file outside the current folder is meant, or nil if file is
// "". The function withConfig returns the present command line with a value for --config.
func AskForFile(file string, withConfig func(string) string) error {
	if file == "" {
		return nil
	}
	const text = "%s is not in the current folder, so it is used only if you name it; say which is meant\n" +
		"  to use it: %s\n  to use no file, and add no hidden cases: %s"
	return usage.Errorf(text, textfmt.Visible(file), withConfig(file), withConfig(""))
}
