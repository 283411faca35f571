// Package recipe recognizes the program in a submission, and prepares its copy for the build.
package recipe

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// Recipe describes how to build and run one submission: its language, its source files and what else
// the build needs.
type Recipe struct {
	Language           lang.Language
	Sources            []string             // relative to workspace.Dir.ProgramDir, with slashes; the main file first
	OptionalTools      []installed.Need     // tools that the build may use if they are installed
	UnusedSources      []string             // sources that are not part of the program, such as other versions
	OriginalDir        string               // the folder that workspace.Dir.Src is a copy of
	SearchedDir        string               // the original folder in which Alternatives looks for unused sources; "" means the copy
	RequestedProduct   string               // the name of the class or executable to run, if the main file is known
	NodeModules        string               // a node_modules folder outside the copy
	ReadPaths          []string             // paths outside the copy that the build and the program may read
	BuildReadPaths     []string             // paths outside the copy that only the build may read
	TypeScriptRecipe   *Recipe              // the same program from its TypeScript sources, if it has them
	MakeLanguages      []string             // the languages that the project's Makefile or CMake may compile
	IsCourseEntryPoint bool                 // set if the program is the main file of a "Build Kafka" course folder
	IsListedByCMake    bool                 // set if CMakeLists.txt names the sources, so that no others may replace them
	Standard           string               // the flags for the language version with which the program was built
	IncludeFolders     []refs.IncludeFolder // relative to workspace.Dir.ProgramDir
	HiddenFlags        []string             // extra compiler flags that error messages do not show
	// ModuleUnits lists those of Sources that belong to C++ modules, each after those that it imports.
	ModuleUnits []string
	// StandardFlags holds flags that go with every standard, such as [lang.Standards.Backport].
	StandardFlags []string
	// Library is the library of a Cargo package, if rustc builds that without Cargo.
	Library Crate
	// StartLevel is the number of folders between a script's own and the one in which it is meant to be started.
	StartLevel int
	// NextBuild is set for a build in two steps, such as CMake's, in which Language.Build only configures the project. It
	// is called after that step, and returns the command that compiles.
	NextBuild func(w workspace.Dir) (string, error)
}

// A Recognizer returns the recipe for a folder of one kind, such as a Go module. It reports false if
// the folder is not of that kind.
type Recognizer func(folder string) (Recipe, bool, error)

// Recognize returns the recipe for the folder w.ProgramDir. It looks for, in order: a project with a
// manifest, a Makefile, a plain CMakeLists.txt, sources of one language, and an executable. If it finds none, it repeats the search
// in the subfolder src or the only subfolder, and updates w.ProgramDir to where the program is found.
// Executables in subfolders, and then the languages of [lang.Secondary], such as Bash, are tried only if all
// that fails. Errors name the subject, the submission's path.
func Recognize(w *workspace.Dir, subject string) (Recipe, error) {
	for _, finders := range [][]Recognizer{
		{
			RecognizeProject, RecognizeMakefile, RecognizeCMake, sourcesRecognizer(lang.Primary()),
			recognizeCSharpProject, recognizeTopLevelExecutable,
		},
		{recognizeExecutable},
		{sourcesRecognizer(lang.Secondary())},
	} {
		for folder, more := w.ProgramDir, true; more; folder, more = innerFolder(folder) {
			for _, find := range finders {
				if r, ok, err := find(folder); ok || err != nil {
					w.ProgramDir = folder
					return r, failure.WithSubject(subject, err)
				}
			}
		}
	}
	return Recipe{}, noProgramError(w.Src, subject)
}

// noProgramError returns the error for a folder without a program, which lists its contents.
func noProgramError(folder, subject string) error {
	found := "it is empty"
	names := fileinfo.NamesIn(folder)
	for _, name := range names {
		if err := checkNameEnd(subject, name); err != nil {
			return err
		}
	}
	if len(names) > 0 {
		found = "it holds " + failure.QuoteList(names)
	}
	return &failure.UsageError{
		Subject:   subject,
		NoProgram: true,
		What:      "there is no program in this folder; " + found,
		Remedy: "hand in a source file (" + strings.Join(lang.AllExtensions(), " ") + "), an executable, " +
			"or a folder with a Makefile, go.mod, Cargo.toml, pom.xml, package.json or a main file",
	}
}

// sourcesRecognizer returns a Recognizer for a folder with sources in one of the given languages. If the folder has
// sources in several of them, exactly one language must have a file with a usual name for a main file, such as main.py.
func sourcesRecognizer(languages []lang.Language) Recognizer {
	return func(folder string) (Recipe, bool, error) { return recognizeSources(folder, languages) }
}

func recognizeSources(folder string, languages []lang.Language) (Recipe, bool, error) {
	var found, withMain []Recipe
	for _, l := range languages {
		sources := sourcesOf(l, folder)
		if len(sources) == 0 {
			continue
		}
		r := Recipe{Language: l, Sources: sources}
		found = append(found, r)
		if _, ok := lang.PickMain(sources, l.MainStems, fileinfo.Stem); ok {
			withMain = append(withMain, r)
		}
	}
	if len(found) == 0 {
		return Recipe{}, false, nil
	}
	if len(found) > 1 {
		found = withMain
	}
	if len(found) != 1 {
		return Recipe{}, false, ambiguityError(fileinfo.NamesIn(folder), "sources of several languages")
	}
	r, err := found[0].keepOneVersion(folder)
	return r, err == nil, err
}

// keepMainFile reduces r.Sources to the main file. It is for a language that, like Python, loads the other files by
// itself.
func (r Recipe) keepMainFile() (Recipe, error) {
	if len(r.Sources) == 1 {
		return r, nil
	}
	main, ok := lang.PickMain(r.Sources, r.Language.MainStems, fileinfo.Stem)
	if !ok {
		return Recipe{}, ambiguityError(r.Sources, "several files that could be the main file")
	}
	r.Sources = []string{main}
	return r, nil
}

func ambiguityError(names []string, what string) error {
	return &failure.UsageError{What: "there are " + what + ": " + failure.QuoteList(names), Remedy: "call the main file main (as in main.py), or hand in that file alone"}
}

// sourcesOf returns the sorted sources of a language in a folder, without tests and empty files.
func sourcesOf(l lang.Language, folder string) []string {
	var sources []string
	_ = filepath.WalkDir(folder, func(file string, entry os.DirEntry, err error) error {
		if err != nil || file == folder {
			return err
		}
		name := entry.Name()
		if entry.IsDir() {
			if !l.SourcesInSubfolders || strings.HasPrefix(name, ".") || name == "test" || name == "tests" {
				return filepath.SkipDir
			}
			return nil
		}
		if l.MatchesFile(name) && !strings.HasPrefix(name, ".") && !strings.HasSuffix(name, "_test.go") &&
			!lang.IsDeclarationFile(name) && fileinfo.HasContent(file) {
			sources = append(sources, fileinfo.Relative(folder, file))
		}
		return nil
	})
	if l.CompileTogether {
		return withoutTests(folder, sources)
	}
	return sources
}

// innerFolder returns the subfolder src, or the only subfolder, as in an unpacked archive.
func innerFolder(folder string) (string, bool) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return "", false
	}
	var inner []string
	for _, entry := range entries {
		if !entry.IsDir() || strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		if entry.Name() == "src" {
			return filepath.Join(folder, "src"), true
		}
		inner = append(inner, entry.Name())
	}
	if len(inner) > 1 {
		inner = slices.DeleteFunc(inner, func(name string) bool { return name == "test" || name == "tests" || name == "docs" })
	}
	if len(inner) != 1 {
		return "", false
	}
	return filepath.Join(folder, inner[0]), true
}

// withoutTests drops the sources that use a test framework, unless all do.
func withoutTests(folder string, sources []string) []string {
	kept := slices.DeleteFunc(slices.Clone(sources), func(name string) bool { return lang.IsTest(lang.CodeOf(filepath.Join(folder, name))) })
	if len(kept) == 0 {
		return sources
	}
	return kept
}

// recognizeTopLevelExecutable is like recognizeExecutable, but ignores a folder whose executables are all in subfolders.
// Such a subfolder may also hold the sources, which are preferred to an executable.
func recognizeTopLevelExecutable(folder string) (Recipe, bool, error) {
	if !slices.ContainsFunc(fileinfo.NamesIn(folder), func(name string) bool { return fileinfo.IsProgramFile(filepath.Join(folder, name)) }) {
		return Recipe{}, false, nil
	}
	return recognizeExecutable(folder)
}

// recognizeExecutable recognizes a folder whose only program needs no build.
func recognizeExecutable(folder string) (Recipe, bool, error) {
	found, err := fileinfo.ExecutablesBelow(folder)
	if err != nil || len(found) == 0 {
		return Recipe{}, false, err
	}
	names := slices.Sorted(maps.Keys(found))
	if !lang.MoveMainFirst(names, fileinfo.Stem) {
		return Recipe{}, false, &failure.UsageError{What: "there are several executables: " + failure.QuoteList(names), Remedy: "hand in one of them"}
	}
	name := names[0]
	head, err := fileinfo.HeadOf(filepath.Join(folder, name))
	if err != nil {
		return Recipe{}, false, err
	}
	return Recipe{Language: lang.OfProgram(head), Sources: []string{name}}, true, nil
}

// MainFile returns the file name by which the program in folder is shown to the user. That is the
// source with the main function or, failing that, the project's manifest.
func (r Recipe) MainFile(folder string) string {
	if r.TypeScriptRecipe != nil {
		r = *r.TypeScriptRecipe
	}
	isMain := func(name string) bool {
		file := filepath.Join(folder, name)
		return fileinfo.IsFile(file) && (!r.Language.CompileTogether || r.Language.HasMain(fileinfo.TextOf(file)))
	}
	if at := slices.IndexFunc(r.Sources, isMain); at >= 0 {
		return r.Sources[at]
	}
	for _, name := range slices.Concat([]string{"go.mod", "Cargo.toml"}, makefileNames(), r.Sources) {
		if fileinfo.HasContent(filepath.Join(folder, name)) {
			return name
		}
	}
	return "."
}

// WithStandard returns the recipe with the placeholder {standard} replaced by standard, the flags that
// select a version of the language. The flags in extra are also passed to the compiler, but are not
// shown to the user.
func (r Recipe) WithStandard(standard, extra string) Recipe {
	standard = strings.Join(append([]string{standard}, r.StandardFlags...), " ")
	r.Language.Build = strings.Replace(r.Language.Build, "{standard}", standard, 1)
	r.Language.ManualBuild = strings.Replace(r.Language.ManualBuild, "{standard}", standard, 1)
	r.Standard, r.HiddenFlags = standard, strings.Fields(extra)
	return r
}

// StartDir returns the folder of the copy from which the program's relative paths begin.
func (r Recipe) StartDir(w workspace.Dir) string {
	return filepath.Join(w.ProgramDir, strings.Repeat("../", r.StartLevel))
}

// MaxStartLevel is the largest [Recipe.StartLevel]. A project's root is seldom further above its main file.
const MaxStartLevel = 2

// HigherStartLevels returns the values of StartLevel, other than 0, that a script in w could need.
func (r Recipe) HigherStartLevels(w workspace.Dir) (levels []int) {
	if r.Language.CompileTogether || r.Language.IsNative() {
		return nil
	}
	for level := 1; level <= MaxStartLevel; level++ {
		if osfile.Within(Recipe{StartLevel: level}.StartDir(w), w.Src) {
			levels = append(levels, level)
		}
	}
	return levels
}
