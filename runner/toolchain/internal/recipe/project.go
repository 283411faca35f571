package recipe

import (
	"errors"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file recognizes projects, folders that have a manifest or a Makefile, and returns the Recipe that builds
// each. A product is an executable that a build made. [lang.Language] explains the placeholders in braces.

// RecognizeProject recognizes a folder by its manifest, such as go.mod or Cargo.toml. It is tried before
// [RecognizeMakefile], because a Makefile often only wraps the project's own build.
func RecognizeProject(folder string) (Recipe, bool, error) {
	manifests := []struct {
		names  []string
		recipe func(folder string) (Recipe, error)
	}{
		{[]string{"go.mod"}, goModule},
		{[]string{"Cargo.toml"}, cargoPackage},
		{[]string{"pom.xml", "build.gradle", "build.gradle.kts"}, javaProject},
		{[]string{"package.json"}, nodePackage},
	}
	for _, manifest := range manifests {
		if !slices.ContainsFunc(manifest.names, func(name string) bool { return fileinfo.HasContent(filepath.Join(folder, name)) }) {
			continue
		}
		r, err := manifest.recipe(folder)
		return r, err == nil, err
	}
	if script, _ := lang.PythonScript(folder); script != "" {
		return Recipe{Language: lang.Named("Python"), Sources: []string{script}}, true, nil
	}
	return Recipe{}, false, nil
}

// goModule returns the recipe for the main package in the module's root or, failing that, for the only
// main package below the root.
func goModule(folder string) (Recipe, error) {
	packages := mainPackages(folder)
	if slices.Contains(packages, ".") {
		packages = []string{"."}
	}
	switch len(packages) {
	case 0:
		return Recipe{}, &failure.UsageError{What: "the Go module has no package main", Remedy: "add a file with package main and func main"}
	case 1:
		return Recipe{Language: lang.Named("Go").InModule(), Sources: packages}, nil
	}
	return Recipe{}, &failure.UsageError{What: "the Go module has several main packages: " + failure.QuoteList(packages),
		Remedy: "keep one, or put it in the module's root"}
}

// mainPackages lists the folders of a module that hold a package main.
func mainPackages(module string) []string {
	found := map[string]bool{}
	_ = filepath.WalkDir(module, func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && file != module && ignoredByGo(entry.Name()) {
			return filepath.SkipDir
		}
		if !entry.Type().IsRegular() || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.PackageClauseOnly)
		if err == nil && parsed.Name.Name == "main" {
			found[fileinfo.Relative(module, filepath.Dir(file))] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(found))
}

func ignoredByGo(folder string) bool {
	return folder == "vendor" || folder == "testdata" || strings.HasPrefix(folder, ".") || strings.HasPrefix(folder, "_")
}

// cargoPackage returns a recipe that builds with Cargo, offline.
func cargoPackage(string) (Recipe, error) {
	return Recipe{Language: lang.Language{
		Name:  "Rust",
		Needs: append(slices.Clip(lang.Named("Rust").Needs), lang.CargoNeed()),
		Build: "{cargo} build --release --offline",
		BuildEnv: []string{
			"RUSTC={rustc}", "CARGO_HOME={cache}", "CARGO_TARGET_DIR={out}/target", "CARGO_TERM_COLOR=never",
		},
		Run: "{product}",
		FindProducts: func(w workspace.Dir) ([]string, error) {
			return cargoProducts(filepath.Join(w.Out, "target", "release"))
		},
	}}, nil
}

// javaProject returns a recipe that calls the Java or Kotlin compiler directly. Maven and Gradle are
// not run: they need plug-ins from the network or the user's home folder, and the exercise needs no
// library.
func javaProject(folder string) (Recipe, error) {
	for _, name := range []string{"Java", "Kotlin"} {
		l := lang.Named(name)
		if sources := sourcesOf(l, folder); len(sources) > 0 {
			return Recipe{Language: l, Sources: sources}, nil
		}
	}
	return Recipe{}, &failure.UsageError{What: "the project has no Java or Kotlin sources", Remedy: "put them below src/main/java"}
}

// RecognizeMakefile recognizes a folder whose Makefile builds an executable. It ignores the Makefile if all
// sources are in languages that do not compile to an executable, such as Python or Java.
func RecognizeMakefile(folder string) (Recipe, bool, error) {
	if !slices.ContainsFunc(makefileNames(), func(name string) bool { return isAuthorsMakefile(filepath.Join(folder, name)) }) {
		return Recipe{}, false, nil
	}
	native, hasOthers := sourceLanguages(folder)
	if hasOthers && len(native) == 0 {
		return Recipe{}, false, nil
	}
	l := lang.Language{
		Name:         MakefileName,
		Needs:        []installed.Need{lang.MakeNeed()},
		Build:        "{make}",
		BuildEnv:     lang.GoBuildEnv(),
		Run:          "{product}",
		FindProducts: func(w workspace.Dir) ([]string, error) { return makeProducts(w.ProgramDir) },
	}
	return withCompilers(l, native), true, nil
}

// withCompilers returns the recipe for a project that is built by tool, which describes make or CMake. The compilers of
// the given languages are made available to that build, if they are installed.
func withCompilers(tool lang.Language, languages []lang.Language) Recipe {
	r := Recipe{Language: tool}
	for _, l := range languages {
		r.OptionalTools, r.MakeLanguages = append(r.OptionalTools, l.Needs...), append(r.MakeLanguages, l.Name)
	}
	return r
}

// MakefileName takes the place of the language name, as in toolchain.Prepared.Language, for a program that make builds.
const MakefileName = "Makefile"

func makefileNames() []string { return []string{"GNUmakefile", "makefile", "Makefile"} }

// isAuthorsMakefile reports whether file is a Makefile that is not empty and was not generated by CMake. A generated
// Makefile has absolute paths, and so cannot build a copy of the project.
func isAuthorsMakefile(file string) bool {
	return fileinfo.HasContent(file) && !strings.HasPrefix(fileinfo.TextOf(file), "# CMAKE generated file")
}

// sourceLanguages returns those languages of the folder's sources that compile to an executable. It also
// reports whether the folder has sources in any other language.
func sourceLanguages(folder string) (native []lang.Language, hasOthers bool) {
	for _, l := range lang.Primary() {
		l.SourcesInSubfolders = true
		switch {
		case len(sourcesOf(l, folder)) == 0:
		case l.IsNative():
			native = append(native, l)
		default:
			hasOthers = true
		}
	}
	return native, hasOthers
}

// makeProducts returns the executables that the make command has created or changed. If make changed
// none, makeProducts returns all executables in the folder.
func makeProducts(folder string) ([]string, error) {
	executables, err := fileinfo.ExecutablesBelow(folder)
	if isListingError(err) {
		return nil, err
	}
	products := slices.DeleteFunc(slices.Collect(maps.Keys(executables)), func(name string) bool {
		return executables[name].Unix() <= sourceTime // unchanged since ResetTimes backdated the copy
	})
	if len(products) == 0 {
		products = slices.Collect(maps.Keys(executables))
	}
	return productPaths(folder, products)
}

// cargoProducts returns the executables directly in Cargo's output folder; its subfolders hold
// intermediate files.
func cargoProducts(folder string) ([]string, error) {
	if err := workspace.CheckNoLink(folder); err != nil {
		return nil, err
	}
	executables, err := fileinfo.ExecutablesBelow(folder)
	if isListingError(err) {
		return nil, err
	}
	products := slices.Collect(maps.Keys(executables))
	return productPaths(folder, slices.DeleteFunc(products, func(name string) bool { return strings.Contains(name, "/") }))
}

// isListingError reports whether err, from listing a build's folder, is a real failure. A missing or
// unreadable folder does not count, because the build itself may have caused that.
func isListingError(err error) bool {
	return err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission)
}

// productPaths returns the paths of the executables that a build made, the likeliest first. If it
// cannot tell which one is the program, it also returns an error.
func productPaths(folder string, products []string) ([]string, error) {
	if len(products) == 0 {
		return nil, &failure.UsageError{What: "the build made no executable", Remedy: "let it build the program (make: by its default target)"}
	}
	slices.Sort(products)
	var err error
	if !lang.MoveMainFirst(products, fileinfo.Stem) {
		err = &failure.UsageError{What: "the build made several executables: " + failure.QuoteList(products), Remedy: "build one, or call it main or leader"}
	}
	for i, name := range products {
		products[i] = filepath.Join(folder, name)
	}
	return products, err
}
