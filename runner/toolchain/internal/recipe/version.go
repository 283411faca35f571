package recipe

import (
	"os"
	"path/filepath"
	"slices"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// keepOneVersion reduces r.Sources to the files of one program, with the main file first, and lists the
// remaining files in r.UnusedSources. This is needed because students often hand in several versions of a
// program together.
func (r Recipe) keepOneVersion(folder string) (Recipe, error) {
	all := r.Sources
	texts := map[string]string{}
	for _, name := range all {
		// A read error is ignored here, because the build later fails if it needs an unreadable file.
		text, _ := os.ReadFile(filepath.Join(folder, name))
		texts[name] = lang.WithIncludedFiles(filepath.Join(folder, name), string(text))
	}
	r.Sources = fileinfo.WithoutNumberedCopies(all)
	if !r.Language.CompileTogether { // only the main file is passed to the tool
		kept, err := r.keepMainFile()
		kept.UnusedSources = unusedSources(all, kept.Sources, texts)
		return kept, err
	}
	sources, err := r.sourcesWithOneMain(texts)
	if err != nil {
		return Recipe{}, err
	}
	r.Sources = sources
	r.UnusedSources = slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(sources, name) })
	return r, nil
}

// sourcesWithOneMain returns r.Sources with at most one file that has a main function, because two such files
// cannot be linked together. If any source was dropped, the file with the main function comes first.
func (r Recipe) sourcesWithOneMain(texts map[string]string) ([]string, error) {
	if r.Language.UniqueMainPattern == "" {
		return r.Sources, nil
	}
	var mains, parts []string
	for _, name := range r.Sources {
		if r.Language.HasMain(texts[name]) {
			mains = append(mains, name)
		} else {
			parts = append(parts, name)
		}
	}
	if len(mains) < 2 && len(r.Sources) == len(texts) { // nothing was dropped
		return r.Sources, nil
	}
	if len(mains) < 2 {
		return append(mains, parts...), nil
	}
	main, ok := lang.PickMain(mains, r.Language.MainStems, fileinfo.Stem)
	if !ok {
		return nil, ambiguityError(mains, "several files with a main function")
	}
	return append([]string{main}, parts...), nil
}

// unusedSources returns the sources that a program in an interpreted language does not use. Of all
// sources, those in kept were chosen as the program. A source also counts
// as used if another source loads it, if it is a test, or if it is __init__.py.
func unusedSources(all, kept []string, texts map[string]string) []string {
	return lists.Filter(all, func(name string) bool {
		isUsed := slices.Contains(kept, name) || name == "__init__.py" || fileinfo.IsTest(name)
		return !isUsed && !lang.IsLoaded(name, texts)
	})
}

// An Alternative is a pair of C or C++ files that can replace each other, of which the build used one and left out the other.
// Either both are headers that match the same #include, or both are sources that define the same name.
type Alternative struct {
	Used, Unused string // relative to the submission
	IsBackup     bool   // the name of Unused marks it as a backup or a test
}

func (r Alternative) String() string {
	if lang.IsHeader(r.Used) {
		return r.Used + " was included, and " + r.Unused + " was not, although it fits the same #include"
	}
	return r.Used + " was built, and " + r.Unused + " was not, although it defines the same functions"
}

// Alternatives returns the headers and sources that the build of a C or C++ program left out, although they could replace a file
// that it used. If CMakeLists.txt names the sources, their choice is settled, and only headers are returned.
func (r Recipe) Alternatives(w workspace.Dir) []Alternative {
	if r.IsCourseEntryPoint || !r.Language.HasHeaders() {
		return nil
	}
	root, sources := w.Src, r.SourcePaths(w)
	if r.SearchedDir != "" {
		original, _ := filepath.Abs(r.OriginalDir) // cannot fail, since the folder has just been copied
		root = r.SearchedDir
		for i, source := range sources {
			sources[i] = filepath.Join(original, fileinfo.Relative(w.Src, source))
		}
	}
	pairs := refs.CompetingHeaders(root, sources)
	if !r.IsListedByCMake && len(sources) > 1 {
		pairs = append(refs.Duplicates(root, sources, lang.Mixed()), pairs...)
	}
	var alternatives []Alternative
	for _, pair := range pairs {
		isBackup := fileinfo.IsTestBackupOrOutput(fileinfo.Relative(filepath.Dir(sources[0]), pair[1]))
		alternatives = append(alternatives, Alternative{fileinfo.Relative(root, pair[0]), fileinfo.Relative(root, pair[1]), isBackup})
	}
	return alternatives
}
