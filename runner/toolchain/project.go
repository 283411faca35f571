package toolchain

import (
	"encoding/json"
	"errors"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// project recognizes a folder by its manifest. It precedes makefile, because a Makefile often only
// wraps the project's own build.
func project(folder string) (recipe, bool, error) {
	manifests := []struct {
		names  []string
		recipe func(folder string) (recipe, error)
	}{
		{[]string{"go.mod"}, goModule},
		{[]string{"Cargo.toml"}, cargoPackage},
		{[]string{"pom.xml", "build.gradle", "build.gradle.kts"}, javaProject},
		{[]string{"package.json"}, nodePackage},
	}
	for _, manifest := range manifests {
		if !slices.ContainsFunc(manifest.names, func(name string) bool { return isFile(filepath.Join(folder, name)) }) {
			continue
		}
		r, err := manifest.recipe(folder)
		return r, err == nil, err
	}
	return recipe{}, false, nil
}

// goModule builds the main package in the module's root or, failing that, the
// only one below it.
func goModule(folder string) (recipe, error) {
	packages := mainPackages(folder)
	if slices.Contains(packages, ".") {
		packages = []string{"."}
	}
	switch len(packages) {
	case 0:
		return recipe{}, &UsageError{What: "the Go module has no package main", Remedy: "add a file with package main and func main"}
	case 1:
		return recipe{language: languageNamed("Go").inModule(), sources: packages}, nil
	}
	return recipe{}, &UsageError{What: "the Go module has several main packages: " + listed(packages),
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
			relative, _ := filepath.Rel(module, filepath.Dir(file))
			found[filepath.ToSlash(relative)] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(found))
}

func ignoredByGo(folder string) bool {
	return folder == "vendor" || folder == "testdata" || strings.HasPrefix(folder, ".") || strings.HasPrefix(folder, "_")
}

// cargoPackage builds with Cargo, offline.
func cargoPackage(string) (recipe, error) {
	return recipe{language: language{
		name:  "Rust",
		needs: []need{rustcNeed(), cargoNeed(), ccNeed()},
		build: "{cargo} build --release --offline",
		buildEnv: []string{
			"RUSTC={rustc}", "CARGO_HOME={cache}", "CARGO_TARGET_DIR={out}/target", "CARGO_TERM_COLOR=never",
		},
		run:     "{product}",
		product: func(w buildDir) ([]string, error) { return cargoProduct(filepath.Join(w.out, "target", "release")) },
	}}, nil
}

// javaProject compiles the sources with the compiler alone. Maven and Gradle are not run: they need
// plug-ins from the network or the user's home, and the exercise needs no library.
func javaProject(folder string) (recipe, error) {
	for _, name := range []string{"Java", "Kotlin"} {
		l := languageNamed(name)
		if sources := sourcesOf(l, folder); len(sources) > 0 {
			return recipe{language: l, sources: sources}, nil
		}
	}
	return recipe{}, &UsageError{What: "the project has no Java or Kotlin sources", Remedy: "put them below src/main/java"}
}

// nodePackage runs the file of the start script, the package's main file, or the file with a usual
// main name.
func nodePackage(folder string) (recipe, error) {
	content, err := os.ReadFile(filepath.Join(folder, "package.json"))
	if err != nil {
		return recipe{}, err
	}
	var manifest struct {
		Main    string
		Scripts struct{ Start string }
	}
	if err := json.Unmarshal(content, &manifest); err != nil {
		return recipe{}, &UsageError{What: "package.json is not valid JSON", Remedy: "correct it, or remove it"}
	}
	l := languageNamed("JavaScript")
	for _, main := range []string{startedBy(manifest.Scripts.Start), manifest.Main, "index.js"} {
		if !filepath.IsLocal(main) {
			continue
		}
		source := typeScriptSource(folder, filepath.ToSlash(filepath.Clean(main)))
		if l.owns(main) && isFile(filepath.Join(folder, main)) {
			return recipe{language: l, sources: []string{filepath.ToSlash(main)}, uncompiled: source}, nil
		}
		if source != nil {
			return *source, nil
		}
	}
	r := recipe{language: l, sources: sourcesOf(l, folder)}
	r.sources = slices.DeleteFunc(r.sources, func(name string) bool { return strings.Contains(name, ".config.") })
	if len(r.sources) == 0 {
		return typeScriptPackage(folder)
	}
	return r.mainFirst()
}

// typeScriptSource returns the recipe for the source of a file that package.json names, such as
// src/x.ts for dist/x.js, or nil.
func typeScriptSource(folder, main string) *recipe {
	names := []string{main}
	if _, inner, ok := strings.Cut(strings.TrimSuffix(main, filepath.Ext(main))+".ts", "/"); ok && isFile(filepath.Join(folder, "tsconfig.json")) {
		names = append(names, "src/"+inner, inner)
	}
	for _, name := range names {
		if strings.HasSuffix(name, ".ts") && isFile(filepath.Join(folder, name)) {
			return &recipe{language: typeScript(), sources: []string{name}}
		}
	}
	return nil
}

// typeScriptPackage takes the TypeScript sources of a package without JavaScript,
// from src if there are any.
func typeScriptPackage(folder string) (recipe, error) {
	r := recipe{language: typeScript()}
	for _, source := range sourcesOf(r.language, filepath.Join(folder, "src")) {
		r.sources = append(r.sources, "src/"+source)
	}
	if len(r.sources) == 0 {
		r.sources = sourcesOf(r.language, folder)
	}
	if len(r.sources) == 0 {
		return recipe{}, &UsageError{What: "package.json names no file that is there", Remedy: `set "main" in package.json to the program's file`}
	}
	return r.mainFirst()
}

// startedBy returns the file of a start script that ends with "node FILE", or "".
func startedBy(script string) string {
	steps := strings.Split(script, "&&")
	words := strings.Fields(steps[len(steps)-1])
	if len(words) != 2 || !slices.Contains([]string{"node", "tsx", "ts-node"}, words[0]) {
		return ""
	}
	return words[1]
}

// makefile recognizes a Makefile that builds an executable. It ignores the Makefile of a folder
// that has only other sources, such as Python or Java.
func makefile(folder string) (recipe, bool, error) {
	if !slices.ContainsFunc(makefileNames(), func(name string) bool { return isFile(filepath.Join(folder, name)) }) {
		return recipe{}, false, nil
	}
	native, foreign := madeLanguages(folder)
	if foreign && len(native) == 0 {
		return recipe{}, false, nil
	}
	before, err := executablesBelow(folder)
	if err != nil {
		return recipe{}, false, err
	}
	l := language{
		name:     makefileName,
		needs:    []need{makeNeed()},
		build:    "{make}",
		buildEnv: goBuildEnv(),
		run:      "{product}",
		product:  func(w buildDir) ([]string, error) { return makeProduct(w.dir, before) },
	}
	r := recipe{language: l}
	for _, n := range native {
		r.optional, r.made = append(r.optional, n.needs...), append(r.made, n.name)
	}
	return r, true, nil
}

// makefileName is the Prepared.Language of a program that make builds.
const makefileName = "Makefile"

func makefileNames() []string { return []string{"GNUmakefile", "makefile", "Makefile"} }

// madeLanguages returns the languages of the folder's sources that compile to an executable, and
// reports whether there are sources in others.
func madeLanguages(folder string) (native []language, foreign bool) {
	for _, l := range primaryLanguages() {
		l.deep = true
		switch {
		case len(sourcesOf(l, folder)) == 0:
		case l.run == "{program}":
			native = append(native, l)
		default:
			foreign = true
		}
	}
	return native, foreign
}

// makeProduct returns the executables that are new or changed since before or, if make had nothing
// to do, all of them.
func makeProduct(folder string, before map[string]executable) ([]string, error) {
	now, err := executablesBelow(folder)
	if unlisted(err) {
		return nil, err
	}
	var made []string
	for name, e := range now {
		if e != before[name] {
			made = append(made, name)
		}
	}
	if len(made) == 0 {
		made = slices.Collect(maps.Keys(now))
	}
	return executablesMade(folder, made)
}

// cargoProduct returns the executables directly in Cargo's output folder; its subfolders hold
// intermediate files.
func cargoProduct(folder string) ([]string, error) {
	if err := unlinked(folder); err != nil {
		return nil, err
	}
	now, err := executablesBelow(folder)
	if unlisted(err) {
		return nil, err
	}
	made := slices.Collect(maps.Keys(now))
	return executablesMade(folder, slices.DeleteFunc(made, func(name string) bool { return strings.Contains(name, "/") }))
}

// unlisted reports whether err has another cause than a build that removed its folder or made it
// unreadable.
func unlisted(err error) bool {
	return err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission)
}

// executablesMade returns the paths of the executables that a build made, as Language.Product does.
func executablesMade(folder string, made []string) ([]string, error) {
	if len(made) == 0 {
		return nil, &UsageError{What: "the build made no executable", Remedy: "let it build the program (make: by its default target)"}
	}
	slices.Sort(made)
	var err error
	if !obviousFirst(made, stem) {
		err = &UsageError{What: "the build made several executables: " + listed(made), Remedy: "build one, or call it main or leader"}
	}
	for i, name := range made {
		made[i] = filepath.Join(folder, name)
	}
	return made, err
}

// obviousFirst moves the name of the main program to the front, and reports whether it could
// identify one.
func obviousFirst(names []string, stemOf func(string) string) bool {
	name, ok := mostTelling(names, nil, stemOf)
	if ok {
		at := slices.Index(names, name)
		names[0], names[at] = name, names[0]
	}
	return ok || len(names) == 1
}
