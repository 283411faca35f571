package recipe

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file lets CMake itself build a project, and asks its file API what it has built.

// CMakeName is the Prepared.Language of a program that CMake builds.
const CMakeName = "CMake"

// ErrNotInProject reports that CMake has built no executable from a main file.
var ErrNotInProject = errors.New("CMakeLists.txt builds no executable from the main file")

var (
	projectCommand = regexp.MustCompile(`(?im)^\W*project\s*\(`)
	minimumVersion = regexp.MustCompile(`(?i)(cmake_minimum_required\s*\(\s*VERSION\s+)[\d.]+`)
	targetName     = regexp.MustCompile(`^\w[\w.+-]*$`)
	definition     = regexp.MustCompile(`(?i:add_definitions|compile_definitions|configure_file|set\s*\(\s*CMAKE_BUILD_TYPE\s+"?(?:Rel|Min))|[\s"(;]-D\s*\w`)
)

// CMakeProject returns the folder of the CMake project around a main file in C or C++. It looks no higher than root, unless that
// is "", and never in a home folder.
func CMakeProject(main, root string) (project string, found bool) {
	if l, _ := lang.OfFile(main); !l.HasHeaders() {
		return "", false
	}
	isInside := func(folder string) bool {
		return (root == "" || osfile.Within(folder, root)) && !fileinfo.IsTooBroadToExpose(folder) && folder != filepath.Dir(folder)
	}
	for folder := filepath.Dir(main); isInside(folder); folder = filepath.Dir(folder) {
		text := fileinfo.TextOf(filepath.Join(folder, cmakeFile))
		if text != "" {
			project = folder
		}
		if projectCommand.MatchString(text) { // otherwise it may be a subfolder of the project
			break
		}
	}
	return project, project != ""
}

// SetsDefinitions reports whether a CMake project may define macros, as a release build does with NDEBUG, or generate a header.
// Its sources may then mean something else without CMake.
func SetsDefinitions(project string) bool {
	files := fileinfo.FilesBelow(project, fileinfo.Recursive, func(name string) bool { return name == cmakeFile || filepath.Ext(name) == ".cmake" })
	return slices.ContainsFunc(files, func(file string) bool {
		isOutput := fileinfo.IsOutput(fileinfo.Relative(project, file))
		return !isOutput && definition.MatchString(withoutCMakeComments(fileinfo.TextOf(file)))
	})
}

// ByCMake returns the function that copies the folder root, for CMake to build a project in it. The products are the executables
// that are made from the file main.
func ByCMake(root, project, main string) CopyFunc {
	return func(w *workspace.Dir) (Recipe, string, error) {
		items, err := workspace.CopyFolder(root, w.Src)
		w.ProgramDir = filepath.Join(w.Src, fileinfo.Relative(root, project))
		if err == nil {
			err = prepareForCMake(*w)
		}
		main := filepath.Join(w.Src, fileinfo.Relative(root, main))
		r := withCompilers(lang.Language{
			Name:         CMakeName,
			Needs:        []installed.Need{lang.CMakeNeed()},
			Build:        "{cmake} -Wno-dev -S . -B {out}",
			BuildEnv:     []string{"CFLAGS=-O2", "CXXFLAGS=-O2", "CCACHE_DISABLE=1"},
			Run:          "{product}",
			FindProducts: func(w workspace.Dir) ([]string, error) { return cmakeProducts(w, main) },
		}, []lang.Language{lang.Named("C"), lang.Named("C++")})
		r.OptionalTools = append(r.OptionalTools, lang.MakeNeed())
		r.NextBuild = func(w workspace.Dir) (string, error) { return cmakeBuild(w, main) }
		return r, workspace.HashFolder(items), err
	}
}

// prepareForCMake asks for a description of the targets. It also lets the project accept any version of CMake, because an IDE
// writes its own version there, which is often newer than the one that is installed here.
func prepareForCMake(w workspace.Dir) error {
	file, query := filepath.Join(w.ProgramDir, cmakeFile), filepath.Join(w.Out, ".cmake/api/v1/query")
	err := os.MkdirAll(query, 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(query, "codemodel-v2"), nil, 0o644)
	}
	if text := fileinfo.TextOf(file); err == nil && !fileinfo.IsTruncated(text) {
		err = os.WriteFile(file, []byte(minimumVersion.ReplaceAllString(text, "${1}$${CMAKE_MAJOR_VERSION}.$${CMAKE_MINOR_VERSION}")), 0o644)
	}
	if err != nil {
		return fmt.Errorf("preparing the copy for CMake: %w", err)
	}
	return nil
}

// A cmakeTarget is a target as the file API describes it. A source is relative to the project, and an artifact to the build
// folder, unless it is outside.
type cmakeTarget struct {
	Name, Type         string
	Sources, Artifacts []struct{ Path string }
}

// cmakeBuild returns the command that builds the executables of the file main in a configured project. Other targets need not
// build here: they may be tests, or libraries for Windows.
func cmakeBuild(w workspace.Dir, main string) (string, error) {
	var names []string
	for _, target := range executablesOf(w, main) {
		names = append(names, target.Name)
	}
	if len(names) == 0 {
		return "", ErrNotInProject
	}
	return "{cmake} --build {out} --target " + strings.Join(names, " "), nil
}

// cmakeProducts returns the executables that CMake has built from the file main.
func cmakeProducts(w workspace.Dir, main string) ([]string, error) {
	built, err := fileinfo.ExecutablesBelow(w.Root) // the description is untrusted, and could name any file
	if isListingError(err) {
		return nil, err
	}
	var products []string
	for _, target := range executablesOf(w, main) {
		file := target.Artifacts[0].Path
		if !filepath.IsAbs(file) {
			file = filepath.Join(w.Out, file)
		}
		if _, exists := built[fileinfo.Relative(w.Root, file)]; exists {
			products = append(products, fileinfo.Relative(w.Root, file))
		}
	}
	return productPaths(w.Root, products)
}

// executablesOf returns the executables that have the file main as a source. If only a library has it, it returns them all.
func executablesOf(w workspace.Dir, main string) []cmakeTarget {
	hasMain := func(target cmakeTarget) bool {
		return slices.ContainsFunc(target.Sources, func(source struct{ Path string }) bool { return filepath.Join(w.ProgramDir, source.Path) == main })
	}
	targets := cmakeTargets(w.Out)
	if !slices.ContainsFunc(targets, hasMain) {
		return nil
	}
	targets = slices.DeleteFunc(targets, func(target cmakeTarget) bool {
		return target.Type != "EXECUTABLE" || len(target.Artifacts) == 0 || !targetName.MatchString(target.Name)
	})
	if !slices.ContainsFunc(targets, hasMain) {
		return targets
	}
	return slices.DeleteFunc(targets, func(target cmakeTarget) bool { return !hasMain(target) })
}

// cmakeTargets returns the targets that CMake has described in a build folder, without those that cannot be read.
func cmakeTargets(out string) (targets []cmakeTarget) {
	const maxTargets = 100
	root, err := os.OpenRoot(out)
	if err != nil {
		return nil
	}
	defer root.Close()
	names, _ := fs.Glob(root.FS(), ".cmake/api/v1/reply/target-*.json") // the pattern is valid
	for _, name := range names[:min(len(names), maxTargets)] {
		var target cmakeTarget
		if _, err := root.Stat(name); err == nil && json.Unmarshal([]byte(fileinfo.TextOf(filepath.Join(out, name))), &target) == nil {
			targets = append(targets, target)
		}
	}
	return targets
}
