package recipe

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"isrgrade/internal/lists"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file adapts the copy of a submission, in the build folder w, to its compiler. A Recipe holds the
// language and the sources of the program.

// ConvertAndRename converts the copied sources to the encoding and the names that the compiler requires.
// A file keeps its name if another source of the program has the required one.
func (r Recipe) ConvertAndRename(w workspace.Dir) (Recipe, error) {
	if err := r.ConvertEncoding(w); err != nil || !r.Language.RenameAll {
		return r, err
	}
	const maxFileName = 255
	r.Sources = slices.Clone(r.Sources)
	for i, source := range r.Sources {
		old := filepath.Join(w.ProgramDir, source)
		name := path.Join(path.Dir(source), r.Language.RequiredFileName(path.Base(source), []byte(fileinfo.TextOf(old))))
		taken := slices.ContainsFunc(r.Sources, func(other string) bool { return other != source && strings.EqualFold(other, name) })
		if name == source || taken || len(path.Base(name)) > maxFileName || fileinfo.IsFolder(filepath.Join(w.ProgramDir, name)) {
			continue
		}
		if err := os.Rename(old, filepath.Join(w.ProgramDir, name)); err != nil {
			return Recipe{}, fmt.Errorf("renaming the copy: %w", err)
		}
		r.Sources[i] = name
	}
	return r, nil
}

// These are the modification times, in Unix seconds, that [Recipe.ResetTimes] gives to the copied files before make runs.
const (
	otherFileTime = 1_000_000_000
	sourceTime    = otherFileTime + 3600
)

// ResetTimes makes the sources in the copy of a Makefile's project newer than all other files. What make
// rebuilds then does not depend on how the files were packed, or in which order they were copied.
func (r Recipe) ResetTimes(w workspace.Dir) error {
	if r.Language.Name != MakefileName {
		return nil
	}
	err := filepath.WalkDir(w.Src, func(file string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		at := time.Unix(otherFileTime, 0)
		if _, isSource := lang.OfFile(file); isSource || slices.Contains(makefileNames(), entry.Name()) {
			at = time.Unix(sourceTime, 0)
		}
		return os.Chtimes(file, at, at)
	})
	if err != nil {
		return fmt.Errorf("setting the times of the copy: %w", err)
	}
	return nil
}

const sanitizerNote = "The program was built without -fsanitize=%s: that reserves terabytes of memory, which the memory limit rules out."

// WithoutSanitizers edits the copy of a Makefile or CMakeLists.txt to remove the sanitizers, such as -fsanitize=address,
// that reserve so much memory that a program cannot start under the memory limit. If it removed any, it returns a note for
// the student.
func (r Recipe) WithoutSanitizers(w workspace.Dir, level runner.Level) (Recipe, []string, error) {
	names := map[string][]string{MakefileName: makefileNames(), CMakeName: {cmakeFile}}[r.Language.Name]
	if runtime.GOOS != "linux" || level == runner.LevelNone {
		return r, nil, nil
	}
	var notes []string
	for _, name := range names {
		file := filepath.Join(w.ProgramDir, name)
		text := fileinfo.TextOf(file)
		changed, dropped := dropSanitizers(text)
		if dropped == "" || fileinfo.IsTruncated(text) {
			continue
		}
		if err := os.WriteFile(file, []byte(changed), 0o644); err != nil {
			return Recipe{}, nil, fmt.Errorf("changing the copy: %w", err)
		}
		if r.Language.Name == MakefileName {
			r.Language.Build = "{make} -B" // rebuild all: existing object files still use the sanitizer
		}
		notes = []string{fmt.Sprintf(sanitizerNote, dropped)}
	}
	return r, notes, nil
}

// dropSanitizers removes the sanitizers that use shadow memory from the flags in text, and returns
// the name of the first.
func dropSanitizers(text string) (changed, dropped string) {
	const flag = "-fsanitize="
	changed = regexp.MustCompile(flag+`[a-z,-]+`).ReplaceAllStringFunc(text, func(match string) string {
		kept := slices.DeleteFunc(strings.Split(match[len(flag):], ","), func(name string) bool {
			usesShadow := slices.Contains([]string{"address", "leak", "thread", "memory"}, name)
			if usesShadow && dropped == "" {
				dropped = name
			}
			return usesShadow
		})
		if len(kept) == 0 {
			return ""
		}
		return flag + strings.Join(kept, ",")
	})
	return changed, dropped
}

// CorrectIncludes rewrites the #include lines in the copy that work only on Windows or macOS, because they have
// backslashes or the wrong letter case. It returns a note for the student on each. The program in a folder of the course
// "Build Kafka" is left alone, because it must be built as the course builds it.
func (r Recipe) CorrectIncludes(w workspace.Dir) ([]string, error) {
	if r.IsCourseEntryPoint || !r.Language.HasHeaders() && len(r.MakeLanguages) == 0 {
		return nil, nil
	}
	const maxFiles = 300
	// Use an os.Root, because an untrusted build has already run in the copy and may have left links that lead out of it.
	copied, err := os.OpenRoot(w.Src)
	if err != nil {
		return nil, fmt.Errorf("reading the copy: %w", err)
	}
	defer copied.Close()
	all := fileinfo.FilesBelow(w.Src, fileinfo.Recursive, func(name string) bool { return lang.IsHeader(name) || lang.Mixed().MatchesFile(name) })
	all = slices.DeleteFunc(all[:min(len(all), maxFiles)], func(file string) bool {
		info, err := copied.Stat(fileinfo.Relative(w.Src, file))
		return err != nil || info.Size() >= fileinfo.MaxSourceText
	})
	var notes []string
	for _, file := range all {
		text, changes := refs.WithPortableIncludes(w.Src, file, all)
		if len(changes) == 0 || copied.WriteFile(fileinfo.Relative(w.Src, file), []byte(text), 0o644) != nil {
			// Either the file needs no change, or it cannot be written. In that case the compiler reports the wrong
			// #include.
			continue
		}
		for _, change := range changes {
			note := fmt.Sprintf("#include %s was read as %s. Correct it: Linux needs forward slashes and the exact letter case.", change[0], change[1])
			notes = lists.AppendNew(notes, note)
		}
	}
	return notes, nil
}

// ConvertEncoding converts the copied sources to the encoding that the compiler expects. It does not
// follow links out of the copy.
func (r Recipe) ConvertEncoding(w workspace.Dir) error {
	if r.Language.ConvertEncoding == nil {
		return nil
	}
	copied, err := os.OpenRoot(w.Src)
	if err != nil {
		return fmt.Errorf("reading the copy: %w", err)
	}
	defer copied.Close()
	for _, source := range r.Sources {
		name := strings.TrimPrefix(filepath.Join(w.ProgramDir, source), w.Src+string(filepath.Separator))
		text, err := copied.ReadFile(name)
		if err != nil {
			return fmt.Errorf("reading the copy: %w", err)
		}
		if converted := r.Language.ConvertEncoding(text); !bytes.Equal(converted, text) {
			if err := copied.WriteFile(name, converted, 0o644); err != nil {
				return fmt.Errorf("changing the copy: %w", err)
			}
		}
	}
	return nil
}

// renameForCompiler renames the copy of a source if its language requires another name.
func renameForCompiler(w workspace.Dir, r Recipe) (Recipe, error) {
	if r.Language.RequiredFileName == nil {
		return r, nil
	}
	old := filepath.Join(w.Src, r.Sources[0])
	content, err := os.ReadFile(old)
	if err != nil {
		return Recipe{}, fmt.Errorf("reading the copy: %w", err)
	}
	name := r.Language.RequiredFileName(r.Sources[0], content)
	if err := os.Rename(old, filepath.Join(w.Src, name)); err != nil {
		return Recipe{}, fmt.Errorf("renaming the copy: %w", err)
	}
	r.Sources = []string{name}
	return r, nil
}
