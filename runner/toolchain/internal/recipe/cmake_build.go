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
	"strconv"
	"strings"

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
	minimumVersion = regexp.MustCompile(`(?i)(cmake_minimum_required\s*\(\s*VERSION\s+"?)([\d.]+)`)
	runningVersion = regexp.MustCompile(`is\s+required\.\s+You\s+are\s+running\s+version\s+(\d+\.\d+\.\d+)`)
	targetName     = regexp.MustCompile(`^\w[\w.+-]*$`)
)

// TooOldCMake returns the version of CMake if its output says that the project asks for a newer one, and otherwise "".
func TooOldCMake(output []byte) string {
	if match := runningVersion.FindSubmatch(output); match != nil {
		return string(match[1])
	}
	return ""
}

// CMakeEnv returns the variables that make CMake use the tools that were found. On Windows its default generator needs Visual Studio.
func CMakeEnv(goos string, tools map[string]installed.Tool) []string {
	if goos != "windows" {
		return nil
	}
	for _, generator := range [][2]string{{"ninja", "Ninja"}, {"mingw32-make", "MinGW Makefiles"}, {"make", "Unix Makefiles"}} {
		if _, found := tools[generator[0]]; found {
			return []string{"CMAKE_GENERATOR=" + generator[1], "CC=" + tools["cc"].Path, "CXX=" + tools["cxx"].Path}
		}
	}
	return nil
}

// ByCMake returns the function that copies the folder root, for CMake to build a project in it. The products are the executables
// that are made from the file main. If version is not "", the copy asks for no newer CMake than that.
func ByCMake(root, project, main, version string) CopyFunc {
	return func(w *workspace.Dir) (Recipe, string, error) {
		items, err := workspace.CopyFolder(root, w.Src)
		w.ProgramDir = filepath.Join(w.Src, fileinfo.Relative(root, project))
		if err == nil {
			err = prepareForCMake(*w, version)
		}
		main := filepath.Join(w.Src, fileinfo.Relative(root, main))
		r := withCompilers(lang.Language{
			Name:         CMakeName,
			Needs:        []installed.Need{lang.CMakeNeed()},
			Build:        "{cmake} -Wno-dev -S . -B {out}",
			BuildEnv:     []string{"CMAKE_POLICY_VERSION_MINIMUM=3.5", "CCACHE_DISABLE=1"}, // CMake 4 refuses older projects without the first
			Run:          "{product}",
			FindProducts: func(w workspace.Dir) ([]string, error) { return cmakeProducts(w, main) },
		}, []lang.Language{lang.Named("C"), lang.Named("C++")})
		r.OptionalTools = append(r.OptionalTools, lang.GeneratorNeeds()...)
		r.NextBuild = func(w workspace.Dir) (string, error) { return cmakeBuild(w, main) }
		return r, workspace.HashFolder(items), err
	}
}

// prepareForCMake asks for a description of the targets, and lowers each minimum version of CMake to the given one, unless that is "".
func prepareForCMake(w workspace.Dir, version string) error {
	query := filepath.Join(w.Out, ".cmake/api/v1/query")
	err := os.MkdirAll(query, 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(query, "codemodel-v2"), nil, 0o644)
	}
	lower := func(command string) string {
		if match := minimumVersion.FindStringSubmatch(command); slices.Compare(versionNumbers(match[2]), versionNumbers(version)) > 0 {
			return match[1] + version
		}
		return command
	}
	for _, file := range cmakeFiles(w.Src) {
		if text := fileinfo.TextOf(file); version != "" && err == nil && !fileinfo.IsTruncated(text) {
			err = os.WriteFile(file, []byte(minimumVersion.ReplaceAllStringFunc(text, lower)), 0o644)
		}
	}
	if err != nil {
		return fmt.Errorf("preparing the copy for CMake: %w", err)
	}
	return nil
}

// versionNumbers returns the parts of a version, or of the first in a range such as 3.10...3.28.
func versionNumbers(version string) (numbers []int) {
	version, _, _ = strings.Cut(version, "...")
	for part := range strings.SplitSeq(version, ".") {
		n, _ := strconv.Atoi(part)
		numbers = append(numbers, n)
	}
	return numbers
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
