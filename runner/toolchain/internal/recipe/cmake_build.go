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

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
	"isrgrade/runner/toolchain/versions"
)

// This file builds a project by running CMake. It learns the project's targets and executables from CMake's file API, the
// JSON files that CMake writes into the build folder on request.

// CMakeName takes the place of the language name, as in toolchain.Prepared.Language, for a program that CMake builds.
const CMakeName = "CMake"

// ErrNotInProject reports that CMake has built no executable from a main file.
var ErrNotInProject = errors.New("CMakeLists.txt builds no executable from the main file")

var (
	minimumVersion = regexp.MustCompile(`(?i)(cmake_minimum_required\s*\(\s*VERSION\s+"?)([\d.]+)`)
	runningVersion = regexp.MustCompile(`is\s+required\.\s+You\s+are\s+running\s+version\s+(\d+\.\d+\.\d+)`)
	targetName     = regexp.MustCompile(`^\w[\w.+-]*$`)
)

// TooOldCMake returns the version of the installed CMake if output, from a failed run of CMake, says that the project
// requires a newer version. Otherwise it returns "".
func TooOldCMake(output []byte) string {
	if match := runningVersion.FindSubmatch(output); match != nil {
		return string(match[1])
	}
	return ""
}

// CMakeEnv returns the environment variables that make CMake use the given build tool and compilers. They are needed only
// on Windows, where CMake's default generator requires Visual Studio.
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

// ByCMake returns the [CopyFunc] for a submission that CMake builds. It copies all of the folder root, because a project may
// refer to files above its own folder. The argument project is the folder with CMakeLists.txt, and main is the source file
// whose executables are built. If version is not "", a cmake_minimum_required that asks for a newer CMake is lowered to it
// in the copy.
func ByCMake(root, project, main, version string) CopyFunc {
	return func(w *workspace.Dir) (Recipe, string, error) {
		items, err := workspace.CopyFolder(root, w.Src)
		w.ProgramDir = filepath.Join(w.Src, fileinfo.Relative(root, project))
		if err == nil {
			err = prepareForCMake(*w, version)
		}
		main := filepath.Join(w.Src, fileinfo.Relative(root, main))
		r := withCompilers(lang.Language{
			Name:  CMakeName,
			Needs: []installed.Need{lang.CMakeNeed()},
			Build: "{cmake} -Wno-dev -S . -B {out}",
			// Without CMAKE_POLICY_VERSION_MINIMUM, CMake 4 refuses projects that were written for old versions of CMake.
			BuildEnv:     []string{"CMAKE_POLICY_VERSION_MINIMUM=3.5", "CCACHE_DISABLE=1"},
			Run:          "{product}",
			FindProducts: func(w workspace.Dir) ([]string, error) { return cmakeProducts(w, main) },
		}, []lang.Language{lang.Named("C"), lang.Named("C++")})
		r.OptionalTools = append(r.OptionalTools, lang.GeneratorNeeds()...)
		if NeedsNinja(project) {
			r.Language.Needs = append(r.Language.Needs, lang.NinjaNeed())
			r.Language.Build += " -G Ninja"
			// Ninja would start a compiler on each core, and all of them share the memory limit.
			r.Language.BuildEnv = append(r.Language.BuildEnv, "CMAKE_BUILD_PARALLEL_LEVEL=1")
		}
		r.OriginalDir = fileinfo.RelativeToWorkDir(root)
		r.NextBuild = func(w workspace.Dir) (string, error) { return cmakeBuild(w, main) }
		return r, workspace.HashFolder(items), err
	}
}

// prepareForCMake writes the query file that makes CMake describe the project's targets through its file API. Unless
// version is "", it also lowers every higher cmake_minimum_required in the copy to that version.
func prepareForCMake(w workspace.Dir, version string) error {
	query := filepath.Join(w.Out, ".cmake/api/v1/query")
	err := os.MkdirAll(query, 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(query, "codemodel-v2"), nil, 0o644)
	}
	lower := func(command string) string {
		match := minimumVersion.FindStringSubmatch(command)
		lowest, _, _ := strings.Cut(match[2], "...") // It may be a range, such as 3.10...3.28.
		if versions.Compare(lowest, version) > 0 {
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

// A cmakeTarget is a build target, as CMake's file API describes it. The paths in Sources are relative to the project. The
// paths in Artifacts, the files that the target builds, are relative to CMake's output folder. A path outside those
// folders is absolute.
type cmakeTarget struct {
	Name, Type         string
	Sources, Artifacts []struct{ Path string }
}

// cmakeBuild returns the command that builds the executables made from the file main, after CMake has configured the
// project. The other targets are not built, because they may fail on this machine: they may be tests, or libraries for
// Windows.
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
	// Accept only executables that really are in the build folder. CMake's description of the targets is controlled by the
	// submission, and could name any file.
	built, err := fileinfo.ExecutablesBelow(w.Root)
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

// executablesOf returns the project's executable targets that have the file main as a source. If main is a source only of
// other targets, such as a library, it returns all executable targets.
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
