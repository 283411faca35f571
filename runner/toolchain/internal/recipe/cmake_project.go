package recipe

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// This file finds the CMake project that a source belongs to, and checks for settings, such as macro definitions, that
// would be lost if the sources were compiled without CMake.

var (
	projectCommand = regexp.MustCompile(`(?im)^\W*project\s*\(`)
	definition     = regexp.MustCompile(`(?i:add_definitions|compile_definitions|configure_file)|[\s"(;]-D\s*\w`)
	moduleSet      = regexp.MustCompile(`\bCXX_MODULES\b`)
	moduleSetting  = regexp.MustCompile(`CXX_MODULES\b|CXX_MODULE_STD\b|CXX_SCAN_FOR_MODULES\s+"?(?i:on|true|yes|1)\b`)
	includeFolders = regexp.MustCompile(`(?i)include_directories\s*\(`)
	releaseBuild   = regexp.MustCompile(`(?i)set\s*\(\s*CMAKE_BUILD_TYPE\s+"?(?:Rel|Min)`)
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
	// isComplete is set if the CMakeLists.txt found so far has a project command. If it has none, it may be only a part of
	// a project further up.
	isComplete := false
	for folder := filepath.Dir(main); isInside(folder); folder = filepath.Dir(folder) {
		text := withoutCMakeComments(fileinfo.TextOf(filepath.Join(folder, cmakeFile)))
		if text != "" && (!isComplete || addsSubdirectory(text, fileinfo.Relative(folder, project))) {
			project, isComplete = folder, projectCommand.MatchString(text)
		}
	}
	return project, project != ""
}

func addsSubdirectory(text, folder string) bool {
	return slices.ContainsFunc(cmakeCommand.FindAllStringSubmatch(text, -1), func(command []string) bool {
		// The command's first argument may begin with a CMake variable, so only the end of the path is compared.
		added := path.Clean("/" + strings.Trim(cmakeArgument.FindString(command[2]), `"`))
		return strings.EqualFold(command[1], "add_subdirectory") && strings.HasSuffix(added, "/"+filepath.ToSlash(folder))
	})
}

// cmakeFiles returns a project's CMakeLists.txt and *.cmake files, without those in folders for build output.
func cmakeFiles(project string) []string {
	files := fileinfo.FilesBelow(project, fileinfo.Recursive, func(name string) bool { return name == cmakeFile || filepath.Ext(name) == ".cmake" })
	return slices.DeleteFunc(files, func(file string) bool { return fileinfo.IsOutput(fileinfo.Relative(project, file)) })
}

func anyCMakeFileHas(project string, pattern *regexp.Regexp) bool {
	return slices.ContainsFunc(cmakeFiles(project), func(file string) bool { return pattern.MatchString(withoutCMakeComments(fileinfo.TextOf(file))) })
}

// SetsDefinitions reports whether a CMake project may define macros or generate a header. Compiling its sources without
// CMake may then give a different program.
func SetsDefinitions(project string) bool { return anyCMakeFileHas(project, definition) }

// HasModules reports whether a CMake project has C++ modules of its own.
func HasModules(project string) bool { return anyCMakeFileHas(project, moduleSet) }

// NeedsNinja reports whether a CMake project uses C++ modules, which CMake cannot build with make.
func NeedsNinja(project string) bool { return anyCMakeFileHas(project, moduleSetting) }

// hasIncludeFolders reports whether a source is in a CMake project, at or below root, that names folders of headers.
func hasIncludeFolders(source, root string) bool {
	project, found := CMakeProject(source, root)
	return found && anyCMakeFileHas(project, includeFolders)
}

// MayNeedNDEBUG reports whether a CMake project may behave differently if it is compiled without the macro NDEBUG. That is
// the case if it may select a release build, which defines NDEBUG, and a source mentions NDEBUG or assert.
func MayNeedNDEBUG(project string) bool {
	isSource := regexp.MustCompile(`(?i)\.(?:[cht](?:c|h|pp|xx|\+\+)?|inc|inl|ipp)$`).MatchString
	return anyCMakeFileHas(project, releaseBuild) && slices.ContainsFunc(fileinfo.FilesBelow(project, fileinfo.Recursive, isSource), func(file string) bool {
		text := fileinfo.TextOf(file)
		return strings.Contains(text, "NDEBUG") || strings.Contains(text, "assert")
	})
}

// IsPlainRelease reports whether a project is certainly a release build with CMake's default flags. That is the case if
// its CMakeLists.txt is simple enough for [readPlainCMake], sets CMAKE_BUILD_TYPE just once, to a release type, and has no
// variable such as CMAKE_C_FLAGS_RELEASE.
func IsPlainRelease(project string) bool {
	text := withoutCMakeComments(fileinfo.TextOf(filepath.Join(project, cmakeFile)))
	return readPlainCMake(text) != nil && releaseBuild.MatchString(text) && strings.Count(text, "CMAKE_BUILD_TYPE") == 1 && !strings.Contains(text, "_FLAGS_")
}
