package recipe

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file chooses the main file of a program in JavaScript or TypeScript.

// nodePackage returns the recipe for a folder with a package.json. The program is the file that the
// start script runs, or else the package's main file, or else a file with a usual name such as
// main.js.
func nodePackage(folder string) (Recipe, error) {
	named, err := namedByPackage(folder)
	if err != nil {
		return Recipe{}, err
	}
	l := lang.Named("JavaScript")
	for _, main := range append(named, "index.js") {
		if !filepath.IsLocal(main) {
			continue
		}
		source := typeScriptSource(folder, filepath.ToSlash(filepath.Clean(main)))
		if l.MatchesFile(main) && fileinfo.IsFile(filepath.Join(folder, main)) {
			return Recipe{Language: l, Sources: []string{filepath.ToSlash(main)}, TypeScriptRecipe: source}, nil
		}
		if source != nil {
			return *source, nil
		}
	}
	r := Recipe{Language: l, Sources: sourcesOf(l, folder)}
	r.Sources = slices.DeleteFunc(r.Sources, func(name string) bool { return strings.Contains(name, ".config.") })
	if len(r.Sources) == 0 {
		return typeScriptPackage(folder)
	}
	return r.keepMainFile()
}

// namedByPackage returns the file that the start script in a folder's package.json runs, and the package's main file. Either may be "".
func namedByPackage(folder string) ([]string, error) {
	content, err := os.ReadFile(filepath.Join(folder, "package.json"))
	if err != nil {
		return nil, err
	}
	var manifest struct {
		Main    string
		Scripts struct{ Start string }
	}
	if err := json.Unmarshal(content, &manifest); err != nil {
		return nil, &failure.UsageError{What: "package.json is not valid JSON", Remedy: "correct it, or remove it"}
	}
	return []string{startScriptFile(manifest.Scripts.Start), manifest.Main}, nil
}

// typeScriptSource returns the recipe for the source of a file that package.json names, such as
// src/x.ts for dist/x.js, or nil.
func typeScriptSource(folder, main string) *Recipe {
	names := []string{main}
	if _, inner, ok := strings.Cut(main, "/"); ok && fileinfo.IsFile(filepath.Join(folder, "tsconfig.json")) {
		plain := strings.TrimSuffix(inner, filepath.Ext(inner)) + ".ts"
		names = append(names, "src/"+plain, plain, "src/"+lang.TypeScriptName(inner), lang.TypeScriptName(inner))
	}
	for _, name := range names {
		if lang.TypeScript().MatchesFile(name) && fileinfo.IsFile(filepath.Join(folder, name)) {
			return &Recipe{Language: lang.TypeScript(), Sources: []string{name}}
		}
	}
	return nil
}

// typeScriptPackage returns the recipe for a package that has no JavaScript sources. It uses the
// TypeScript sources in the subfolder src or, if there are none, those in folder itself.
func typeScriptPackage(folder string) (Recipe, error) {
	r := Recipe{Language: lang.TypeScript()}
	for _, source := range sourcesOf(r.Language, filepath.Join(folder, "src")) {
		r.Sources = append(r.Sources, "src/"+source)
	}
	if len(r.Sources) == 0 {
		r.Sources = sourcesOf(r.Language, folder)
	}
	if len(r.Sources) == 0 {
		return Recipe{}, &failure.UsageError{What: "package.json names no file that is there", Remedy: `set "main" in package.json to the program's file`}
	}
	return r.keepMainFile()
}

// startScriptFile returns the file of a start script that ends with "node FILE", or "".
func startScriptFile(script string) string {
	steps := strings.Split(script, "&&")
	words := strings.Fields(steps[len(steps)-1])
	if len(words) != 2 || !slices.Contains([]string{"node", "tsx", "ts-node"}, words[0]) {
		return ""
	}
	return words[1]
}

// OtherScript looks for a second version of the program: a TypeScript file if r runs JavaScript, or a JavaScript file if r
// runs TypeScript. It returns that file relative to w.Src, or "" if there is none. It also reports whether package.json
// names that file as the program.
func (r Recipe) OtherScript(w workspace.Dir) (other string, isNamed bool) {
	extension, isScript := map[string]string{"JavaScript": ".ts", lang.TypeScript().Name: ".js"}[r.Language.Name]
	if !isScript || r.IsCourseEntryPoint {
		return "", false
	}
	main := r.SourcePaths(w)[0]
	if project, found := fileinfo.FindUpward(filepath.Dir(main), "package.json"); found && osfile.Within(project, w.Src) {
		// An invalid package.json is treated as if it named no main file.
		named, _ := namedByPackage(project)
		named = slices.DeleteFunc(named, func(name string) bool {
			return !filepath.IsLocal(name) || !fileinfo.IsFile(filepath.Join(project, name))
		})
		if len(named) > 0 && filepath.Ext(named[0]) == extension && !fileinfo.IsOutput(filepath.ToSlash(named[0])) {
			return fileinfo.Relative(w.Src, filepath.Join(project, named[0])), true
		}
	}
	other = strings.TrimSuffix(main, filepath.Ext(main)) + extension
	if r.TypeScriptRecipe != nil && extension == ".ts" {
		other = r.TypeScriptRecipe.SourcePaths(w)[0]
	}
	if !fileinfo.HasContent(other) {
		return "", false
	}
	return fileinfo.Relative(w.Src, other), false
}
