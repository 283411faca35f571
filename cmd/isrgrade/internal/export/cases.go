package export

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// PairFiles returns each case as N.in and N.out, numbered from 1.
func PairFiles(suite []cases.Case) []File {
	var files []File
	for i, c := range suite {
		number := strconv.Itoa(i + 1)
		files = append(files, plainFile(number+".in", c.Trace.Input()), plainFile(number+".out", c.Trace.Output()))
	}
	return files
}

// PairIndex returns the file index.md, a table that gives the case and the stage for each number in [PairFiles]. The file is
// Markdown so that it can lie among the tests: neither --cases nor the course's test script mistakes a .md file for a test.
func PairIndex(suite []cases.Case) File {
	escape := strings.NewReplacer(`\`, `\\`, "|", `\|`, "<", `\<`, "[", `\[`, "*", `\*`, "`", "\\`", "\n", " ")
	text := []byte("| test | case | stage |\n|---|---|---|\n")
	for i, c := range suite {
		text = fmt.Appendf(text, "| %d | %s | %s |\n", i+1, escape.Replace(textfmt.Visible(c.Name)), c.Stage)
	}
	return plainFile("index.md", text)
}

// SuiteFiles returns one trace file for each case. If the argument pairs is true, it returns the files of
// [PairFiles] instead.
func SuiteFiles(suite []cases.Case, pairs bool) []File {
	if pairs {
		return PairFiles(suite)
	}
	var files []File
	for _, c := range suite {
		files = append(files, plainFile(c.Name+".trace", []byte(c.Trace.String())))
	}
	return files
}

// WriteSuite writes the files of a generated suite, each atomically. If ctx is canceled, it removes
// the files that it added, since a partial suite would look complete.
// If the folder holds an earlier, smaller suite, it replaces the files of that suite, except those that have been
// edited, whose paths it returns.
func WriteSuite(
	ctx context.Context, dir string, files, earlier []File, track *cases.Track,
) (edited []string, err error) {
	if err := checkOverwrite(dir, files, len(earlier), track); err != nil {
		return nil, err
	}
	var replaced []File
	for i, file := range earlier[:min(len(earlier), len(files))] {
		name := filepath.Join(dir, file.Name)
		if HasAny(dir, []File{file}) {
			replaced = append(replaced, files[i])
		} else if osfile.IsFile(name) && !HasAny(dir, files[i:i+1]) {
			edited = append(edited, name)
		}
	}
	if err := addFiles(ctx, dir, files); err != nil {
		return nil, err
	}
	for _, file := range replaced {
		if err := osfile.WriteFile(filepath.Join(dir, file.Name), file.Data, file.Mode); err != nil {
			return nil, usage.CannotWrite(file.Name, err)
		}
	}
	return edited, nil
}

// HasAny reports whether a folder has one of the files, with the same content.
func HasAny(dir string, files []File) bool {
	return slices.ContainsFunc(files, func(file File) bool {
		text, err := os.ReadFile(filepath.Join(dir, file.Name))
		return err == nil && isSameCase(text, file.Data)
	})
}

// isSameCase reports whether two files have the same content, even if different releases have generated them.
func isSameCase(a, b []byte) bool { return bytes.Equal(gen.WithoutTitles(a), gen.WithoutTitles(b)) }

// addFiles writes those of the files that a folder lacks.
func addFiles(ctx context.Context, dir string, files []File) error {
	var added []string
	for _, file := range files {
		if ctx.Err() != nil {
			for _, name := range added {
				// A file that cannot be removed does little harm: running the command again adds the
				// missing files.
				_ = os.Remove(name)
			}
			return ctx.Err()
		}
		name := filepath.Join(dir, filepath.FromSlash(file.Name))
		if _, err := os.Lstat(name); err == nil {
			continue // checkOverwrite has compared it
		}
		added = append(added, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			return usage.Errorf("--output %s: cannot make the folder: %w", dir, err)
		}
		if err := (outfile.Inputs{}).Replace(name, file.Data, file.Mode); err != nil {
			return err
		}
	}
	return nil
}

// ErrOtherFiles ends the error of [WriteSuite] about a folder that holds something else.
var ErrOtherFiles = errors.New("give a new folder")

// UnusedName returns the name of a folder or zip file, with a number added if that name is taken.
func UnusedName(name string) string {
	stem, extension := filepath.Clean(name), ""
	if isZip(name) || filepath.Ext(name) == ".yaml" {
		extension = filepath.Ext(name)
		stem = strings.TrimSuffix(stem, extension)
	}
	for number := 2; ; number++ {
		if _, err := os.Lstat(name); err != nil {
			return name
		}
		name = fmt.Sprint(stem, "-", number, extension)
	}
}

// checkOverwrite returns an error if dir holds other cases than the given files, because two suites in one folder would
// be read as one. As an exception, files that go into a stage's folder may be added beside folders of other cases, and
// beside the author's own traces. It also returns an error if one of the files exists with different content, unless it
// is among the first numEarlier.
func checkOverwrite(dir string, files []File, numEarlier int, track *cases.Track) error {
	written, isStage := map[string]bool{}, false
	for _, file := range files {
		first, _, _ := strings.Cut(file.Name, "/")
		written[first], isStage = true, track.StageIndex(first) >= 0
	}
	if osfile.IsFile(dir) {
		return usage.Errorf("--output %s is a file; give a folder", dir)
	}
	entries, err := os.ReadDir(dir)
	if err != nil && !os.IsNotExist(err) {
		return usage.Errorf("--output %s: cannot read: %w", dir, err)
	}
	addsFiles := slices.ContainsFunc(files, func(file File) bool {
		return !osfile.IsFile(filepath.Join(dir, filepath.FromSlash(file.Name)))
	})
	for _, entry := range entries {
		path := filepath.Join(dir, entry.Name())
		hasOtherCases := entry.IsDir() && !HasAny(path, files)
		mayJoin := isStage && (hasOtherCases || isOwnTrace(path))
		if !written[entry.Name()] && !mayJoin && (addsFiles || !entry.IsDir()) && !isSkipped(dir, entry.Name()) {
			return usage.Errorf("--output %s: it has other files already, such as %s; %w", dir, entry.Name(), ErrOtherFiles)
		}
	}
	for _, file := range files[min(numEarlier, len(files)):] {
		name := filepath.Join(dir, filepath.FromSlash(file.Name))
		if text, err := os.ReadFile(name); !os.IsNotExist(err) && !isSameCase(text, file.Data) {
			return usage.Errorf("--output %s: %s already exists with different content; %w", dir, name, ErrOtherFiles)
		}
	}
	return nil
}

// isSkipped reports whether nothing of a file or folder in dir would be read as a case.
func isSkipped(dir, name string) bool {
	folder := os.DirFS(dir)
	return fs.WalkDir(folder, name, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && cases.IsCaseFile(name, entry) && cases.OriginalOf(folder, name) == "" {
			return ErrOtherFiles
		}
		return err
	}) == nil
}

// isOwnTrace reports whether a file is a trace that gen has not written.
func isOwnTrace(path string) bool {
	if filepath.Ext(path) != ".trace" || !osfile.IsFile(path) {
		return false
	}
	text, err := os.ReadFile(path)
	_, isGenerated := gen.CountOf(string(text))
	return err == nil && !isGenerated
}
