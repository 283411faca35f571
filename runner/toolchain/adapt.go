package toolchain

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"

	"isrgrade/runner"
)

var testFramework = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?m)^\s*(?:import\s+(?:static\s+)?(?:org\.junit|junit\.framework|org\.testng|kotlin\.test)\b` +
		`|using\s+(?:NUnit|Xunit|Microsoft\.VisualStudio\.TestTools)\b|@org\.junit\.` +
		`|#\s*include\s*[<"](?:gtest/|catch2/|criterion/|CUnit/|cmocka\.h))`)
})

// isTest reports whether a source uses a test framework, which is not available to builds.
func isTest(text string) bool { return testFramework().MatchString(text) }

// withoutTests drops the sources that use a test framework, unless all do.
func withoutTests(folder string, sources []string) []string {
	kept := slices.DeleteFunc(slices.Clone(sources), func(name string) bool { return isTest(textOf(filepath.Join(folder, name))) })
	if len(kept) == 0 {
		return sources
	}
	return kept
}

// compilable converts the copied sources to the encoding and the names that the compiler requires.
// A file keeps its name if the required one is taken.
func (r recipe) compilable(w buildDir) (recipe, error) {
	if err := r.makeReadable(w); err != nil || !r.language.renameAll {
		return r, err
	}
	r.sources = slices.Clone(r.sources)
	for i, source := range r.sources {
		old := filepath.Join(w.dir, source)
		name := path.Join(path.Dir(source), r.language.fileName(path.Base(source), []byte(textOf(old))))
		if slices.Contains(r.sources, name) || len(path.Base(name)) > 255 {
			continue
		}
		if _, err := os.Lstat(filepath.Join(w.dir, name)); err == nil && !strings.EqualFold(name, source) {
			continue
		}
		if err := os.Rename(old, filepath.Join(w.dir, name)); err != nil {
			return recipe{}, fmt.Errorf("renaming the copy: %w", err)
		}
		r.sources[i] = name
	}
	return r, nil
}

const sanitizerNote = "The program was built without -fsanitize=%s: that reserves terabytes of memory, which the memory limit rules out."

// withoutSanitizers removes from the copy of a Makefile the sanitizers that cannot start under the
// memory limit. It returns a note if there were any.
func (r recipe) withoutSanitizers(w buildDir, level runner.Level) (recipe, []string, error) {
	if r.language.name != makefileName || runtime.GOOS != "linux" || level == runner.LevelNone {
		return r, nil, nil
	}
	var notes []string
	for _, name := range makefileNames() {
		file := filepath.Join(w.dir, name)
		text := textOf(file)
		changed, dropped := dropSanitizers(text)
		if dropped == "" || len(text) == maxSourceText {
			continue
		}
		if err := os.WriteFile(file, []byte(changed), 0o644); err != nil {
			return recipe{}, nil, fmt.Errorf("changing the copy: %w", err)
		}
		r.language.build = "{make} -B" // files that were built by hand have the sanitizer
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
			shadows := slices.Contains([]string{"address", "leak", "thread", "memory"}, name)
			if shadows && dropped == "" {
				dropped = name
			}
			return shadows
		})
		if len(kept) == 0 {
			return ""
		}
		return flag + strings.Join(kept, ",")
	})
	return changed, dropped
}
