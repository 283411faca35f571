package recipe

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestWhichCMakeProjectAMainFileBelongsTo(t *testing.T) {
	const project = "project(a)\n"
	for _, test := range []struct{ name, outer, inner, want string }{
		{"the inner file is only a part", project, "add_executable(a main.c)", "."},
		{"two projects", project, project, "app"},
		{"the outer one adds the inner one", project + "add_subdirectory(${ROOT}/app)", project, "."},
		{"it adds another folder", project + "add_subdirectory(my_app)", project, "app"},
		{"it only takes headers from there", project + "include_directories(app)", project, "app"},
	} {
		w := copyOf(t, texts{cmakeFile: test.outer, "app/" + cmakeFile: test.inner})
		for _, root := range []string{w.Src, ""} {
			got, _ := CMakeProject(filepath.Join(w.Src, "app", "main.c"), root)
			if got != filepath.Join(w.Src, test.want) {
				t.Errorf("%s, below %q: got %s, want %s", test.name, root, got, test.want)
			}
		}
	}
}

func TestAHomeFolderIsNoCMakeProject(t *testing.T) {
	w := copyOf(t, texts{cmakeFile: "project(a)"})
	t.Setenv("HOME", w.Src)
	t.Setenv("USERPROFILE", w.Src)
	if got, found := CMakeProject(filepath.Join(w.Src, "app", "main.c"), ""); found {
		t.Errorf("got %s", got)
	}
}

func TestWhichProjectsAreBuiltWithoutAssertions(t *testing.T) {
	const release = "set(CMAKE_BUILD_TYPE Release)\nadd_executable(a main.c)\n"
	for _, test := range []struct {
		name, lists, included, source string
		mayNeed, isPlain              bool
	}{
		{"a release with assert", release, "", "assert(0);", true, true},
		{"one with #ifdef", release, "", "#ifdef NDEBUG", true, true},
		{"one with neither", release, "", mainOfC, false, true},
		{"a debug build", "set(CMAKE_BUILD_TYPE Debug)\nadd_executable(a main.c)", "", "assert(0);", false, false},
		{"the type is set again", release + "set(CMAKE_BUILD_TYPE Debug)", "", "assert(0);", true, false},
		{"other flags", release + "set(CMAKE_C_FLAGS_RELEASE -O1)", "", "assert(0);", true, false},
		{"a condition", "if(A)\n" + release + "endif()", "", "assert(0);", true, false},
		{"an included file", "include(type.cmake)", release, "assert(0);", true, false},
	} {
		w := copyOf(t, texts{cmakeFile: test.lists, "type.cmake": test.included, "main.c": test.source})
		mayNeed, isPlain := MayNeedNDEBUG(w.Src), IsPlainRelease(w.Src)
		if mayNeed != test.mayNeed || isPlain != test.isPlain {
			t.Errorf("%s: may need NDEBUG: %t; is a plain release: %t", test.name, mayNeed, isPlain)
		}
	}
}

func TestWhichSourcesAPlainCMakeListsGives(t *testing.T) {
	for text, want := range map[string]string{
		"add_executable(a main.c log.c ./log.c)":                   "main.c log.c",
		"add_executable(a main.c old.c)":                           "",
		"add_executable(a main.c ${OTHERS})":                       "",
		"set(A log.c PARENT_SCOPE)\nadd_executable(a main.c ${A})": "",
	} {
		w := copyOf(t, texts{"main.c": mainOfC, "log.c": "int leo;", "old.c/notes": ""})
		if got := strings.Join(sourcesByCMake(t, w.Src, text), " "); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestTheRequiredVersionOfCMakeIsLoweredOnlyOnRequest(t *testing.T) {
	const newer = "cmake_minimum_required(VERSION 9.1)\n"
	long := newer + strings.Repeat("#", fileinfo.MaxSourceText)
	for _, test := range []struct{ text, version, want string }{
		{newer, "4.4", "cmake_minimum_required(VERSION 4.4)\n"},
		{newer, "", newer},
		{long, "4.4", newer},
	} {
		w := copyOf(t, texts{cmakeFile: test.text})
		err := prepareForCMake(w, test.version)
		if got := fileinfo.TextOf(filepath.Join(w.Src, cmakeFile)); err != nil || !strings.HasPrefix(got, test.want) {
			t.Errorf("for version %q: got %.50q (%v)", test.version, got, err)
		}
	}
}

func TestOnlyExecutablesWithPlainNamesAreBuilt(t *testing.T) {
	files := texts{}
	for i, fields := range []string{
		`"name": "log", "type": "STATIC_LIBRARY", "artifacts": [{"path": "liblog.a"}]`,
		`"name": "isr", "type": "EXECUTABLE", "artifacts": [{"path": "isr"}]`,
		`"name": "imported", "type": "EXECUTABLE"`,
		`"name": "a --clean", "type": "EXECUTABLE", "artifacts": [{"path": "a"}]`,
		`"name": "damaged", "type": "EXECUTABLE", "artifacts": [{"path": 1}]`,
	} {
		files[fmt.Sprintf("../out/.cmake/api/v1/reply/target-%d.json", i)] = `{"sources": [{"path": "main.c"}], ` +
			fields + "}"
	}
	w := copyOf(t, files)
	if got := executablesOf(w, filepath.Join(w.Src, "main.c")); len(got) != 1 || got[0].Name != "isr" {
		t.Errorf("got %+v", got)
	}
}

func TestHeadersAreLookedForOnlyWhereCMakeWouldFindThem(t *testing.T) {
	for lists, want := range map[string]int{
		"project(a)\ninclude_directories(inc)": 1,
		"add_executable(a main.c)":             1,
		"project(a)\nenable_testing()":         0,
	} {
		given := copyOf(t, texts{cmakeFile: lists, "main.c": "#include \"log.h\"\n" + mainOfC, "inc/log.h": "int leo;"})
		w := emptyCopy(t)
		if r, _, err := CopyFolder(&w, given.Src); err != nil || len(r.IncludeFolders) != want {
			t.Errorf("%q: got the folders %v (%v)", lists, r.IncludeFolders, err)
		}
	}
}
