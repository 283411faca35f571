package submission

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// cmakeIdioms are ways in which a project selects the LEO that main.c prints. In each, the LEO chosen is in the file or
// definition that CMake takes, and other is in one that it does not.
var cmakeIdioms = []func(chosen, other string) (commands string, files map[string]string){
	func(chosen, other string) (string, map[string]string) {
		return "add_executable(p main.c b.c)", map[string]string{"a.c": cModule(other), "b.c": cModule(chosen)}
	},
	func(chosen, other string) (string, map[string]string) {
		return "add_executable(p main.c)\nif(WIN32)\ntarget_sources(p PRIVATE a.c)\nelse()\ntarget_sources(p PRIVATE b.c)\nendif()",
			map[string]string{"a.c": cModule(other), "b.c": cModule(chosen)}
	},
	func(chosen, other string) (string, map[string]string) {
		return "add_library(w a.c)\nadd_library(l STATIC log_old.c)\nadd_executable(p main.c)\ntarget_link_libraries(p l)",
			map[string]string{"a.c": "#include <windows.h>\n", "log.c": cModule(other), "log_old.c": cModule(chosen)}
	},
	func(chosen, other string) (string, map[string]string) {
		return "file(GLOB S src/*.c)\nadd_executable(p main.c ${S})", map[string]string{"log.c": cModule(other), "src/log.c": cModule(chosen)}
	},
	func(chosen, other string) (string, map[string]string) {
		return "add_subdirectory(lib)\nadd_executable(p main.c)\ntarget_link_libraries(p l)",
			map[string]string{"lib/CMakeLists.txt": "add_library(l SHARED b.c)", "lib/a.c": cModule(other), "lib/b.c": cModule(chosen)}
	},
	func(chosen, other string) (string, map[string]string) {
		return "include_directories(v2)\nadd_executable(p main.c log.c)",
			map[string]string{"log.c": "#include \"leo.h\"\n", "v1/leo.h": cModule(other), "v2/leo.h": cModule(chosen)}
	},
	func(chosen, other string) (string, map[string]string) {
		return "set(CMAKE_C_FLAGS -DLEO=" + chosen + ")\nadd_executable(p main.c log.c)",
			map[string]string{"log.c": "#ifndef LEO\n#define LEO " + other + "\n#endif\n" + cModule("LEO")}
	},
	func(chosen, other string) (string, map[string]string) {
		return "set(CMAKE_BUILD_TYPE Release)\nadd_executable(p main.c log.c)",
			map[string]string{"log.c": "#ifdef NDEBUG\n" + cModule(chosen) + "#else\n" + cModule(other) + "#endif\n"}
	},
	func(chosen, _ string) (string, map[string]string) {
		return "set(LEO " + chosen + ")\nconfigure_file(leo.in leo.h)\nadd_executable(p main.c log.c)\ntarget_include_directories(p PRIVATE ${PROJECT_BINARY_DIR})",
			map[string]string{"log.c": "#include \"leo.h\"\n", "leo.in": cModule("@LEO@")}
	},
}

// Whatever CMake builds gets the verdict of CMake's executable. Without CMake, a different verdict is never silent.
func TestIntegrationAProjectGetsTheScoreOfWhatCMakeBuilds(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("cmake"); err != nil {
		t.Skip(err)
	}
	withCMake := folderGrader(t)
	tools := pathWith(t, "gcc", "g++", "python3")
	for seed, idiom := range cmakeIdioms {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 89))
			leos := pick(r, [2]string{rightLEO, wrongLEO}, [2]string{wrongLEO, rightLEO})
			commands, files := idiom(leos[0], leos[1])
			files["main.c"] = cMain("int leo(void);")
			files["CMakeLists.txt"] = "cmake_minimum_required(VERSION 3.10)\nproject(p C)\n" + commands + "\n" + pick(r, "", "enable_testing()\n")
			folder, out := writeTree(t, files), t.TempDir()
			for _, args := range [][]string{{"-S", folder, "-B", out}, {"--build", out, "--target", "p"}} {
				if output, err := exec.Command("cmake", args...).CombinedOutput(); err != nil {
					t.Fatalf("%v: %s", err, output)
				}
			}
			want := withCMake(t, filepath.Join(out, "p"), true).Verdict
			if _, isShared := files["lib/b.c"]; isShared { // the sandbox hides its library from the executable
				want = map[string]result.Verdict{rightLEO: result.Accepted, wrongLEO: result.WrongAnswer}[leos[0]]
			}
			paths := []string{folder, filepath.Join(folder, "main.c")}
			for j, path := range paths {
				if !tier.Combines(seed, len(cmakeIdioms), j, len(paths)) {
					continue
				}
				got := withCMake(t, path, path != folder)
				if got.Verdict != want || len(got.ChoiceDoubts) > 0 {
					t.Errorf("%s: %s with the doubts %v, want %s; %+v", commands, got.Verdict, got.ChoiceDoubts, want, got.Build)
				}
			}
			t.Setenv("PATH", tools)
			if got := folderGrader(t)(t, folder, false); got.Verdict != want && !strings.Contains(fmt.Sprint(got.ChoiceDoubts), "CMake is not installed") {
				t.Errorf("%s: %s without CMake, with the doubts %v", commands, got.Verdict, got.ChoiceDoubts)
			}
		})
	}
}

// pathWith returns a PATH that has only the given tools.
func pathWith(t *testing.T, tools ...string) string {
	folder := t.TempDir()
	for _, tool := range tools {
		file, err := exec.LookPath(tool)
		if err != nil {
			t.Skip(err)
		}
		if err := os.Symlink(file, filepath.Join(folder, tool)); err != nil {
			t.Skip(err)
		}
	}
	return folder
}

func TestIntegrationCodeFromWindowsAndMacOS(t *testing.T) {
	tier.Integration(t)
	needTools(t, "cmake")
	grade := folderGrader(t)
	module := cModule(rightLEO)
	for _, test := range []struct {
		files   map[string]string
		verdict result.Verdict
		says    string
	}{
		{map[string]string{"main.c": cMain(`#include "log.h"`), "Log.h": module}, result.Accepted, "log.h was read as Log.h"},
		{map[string]string{"src/main.c": cMain(`#include "..\Inc\log.h"`), "inc/log.h": module}, result.Accepted, "read as ../inc/log.h"},
		{map[string]string{"main.c": cMain(`#include <kafka\LOG.h>`), "include/kafka/log.h": module}, result.Accepted, "read as kafka/log.h"},
		{map[string]string{"main.c": cMain(`#include "log.h"`), "Log.h": module, "Makefile": "main:\n"}, result.Accepted, "read as Log.h"},
		{map[string]string{"main.c": cMain(`#include "log.h"`), "a/Log.h": module, "b/LOG.h": module}, result.CompileFailed, ""},
		{map[string]string{"main.c": cMain("#include \"search.h\"\n" + module), "Search.h": "syntax error"}, result.Accepted, ""},
		{map[string]string{"main.cpp": cMain("int leo(void);"), "log.c": module}, result.Accepted, ""},
		{map[string]string{"main.c": cMain(`int leo(void) { int n; sscanf_s("20", "%d", &n); return n; }`)}, result.CompileFailed, "has sscanf_s: use sscanf"},
		{map[string]string{"main.c": cMain("int leo(void);"), "log.c": cModule("LEO"),
			"CMakeLists.txt": "cmake_minimum_required(VERSION 99.1)\nproject(p C)\nadd_definitions(-DLEO=20)\nadd_executable(p main.c log.c)"}, result.Accepted, ""},
		{map[string]string{"main.c": cMain("int leo(void);"), "log.c": cModule(brokenLEO),
			"CMakeLists.txt": "project(p C)\nadd_library(l log.c)\nadd_executable(p main.c)\ntarget_link_libraries(p l)"}, result.CompileFailed, " log.c: In function"},
		{map[string]string{"main.c": cMain(module), "CMakeLists.txt": "project(p C)\nadd_definitions(-DX)\nfind_package(Absent REQUIRED)"},
			result.Accepted, "The error was: CMake Error at CMakeLists.txt:3"},
		{map[string]string{"src/main.c": cMain(cModule("LEO")), "src/CMakeLists.txt": "cmake_minimum_required(VERSION 99.1...99.9)\nadd_executable(p main.c)",
			"CMakeLists.txt": "cmake_minimum_required(VERSION 2.8)\nproject(p C)\nadd_definitions(-DLEO=20)\nadd_subdirectory(src)"}, result.Accepted, ""},
		{map[string]string{"main.c": "#ifdef __OPTIMIZE__\n#error a flag was added\n#endif\n" + cMain(module), // a newer policy demands the extension
			"CMakeLists.txt": "cmake_minimum_required(VERSION 3.10)\nproject(p C)\nadd_executable(p main)"}, result.Accepted, ""},
		{map[string]string{"main.c": cMain("#include \"config.h\"\n" + module), "CMakeLists.txt": "project(p C)\nfind_package(Absent REQUIRED)"},
			result.CompileFailed, "CMake Error at CMakeLists.txt:2"},
		{map[string]string{"main.cpp": cMain("int leo(void);"), "log.c": "int class;\n" + module}, result.CompileFailed, `extern "C"`},
	} {
		got := grade(t, writeTree(t, test.files), false)
		if said := fmt.Sprint(got.Notes, got.Build); got.Verdict != test.verdict || !strings.Contains(said, test.says) {
			t.Errorf("%.60q: %s and %s; want %s and %q", test.files, got.Verdict, said, test.verdict, test.says)
		}
	}
}

func TestIntegrationMethodsOfTwoClassesAreNoDuplicates(t *testing.T) {
	tier.Integration(t)
	got := folderGrader(t)(t, writeTree(t, map[string]string{
		"main.cpp":      cMain("struct Log { int end(); };\nint leo() { return Log().end(); }"),
		"Log.cpp":       "struct Log { int end(); };\nint Log::end() { return " + rightLEO + "; }\n",
		"debug/Run.cpp": "struct Run { int end(); };\nint Run::end() { return 0; }\n",
	}), false)
	if got.Verdict != result.Accepted || len(got.ChoiceDoubts) > 0 {
		t.Errorf("%s, with the doubts %v", got.Verdict, got.ChoiceDoubts)
	}
}

func TestIntegrationAChoiceBetweenJavaScriptAndTypeScriptIsListed(t *testing.T) {
	tier.Integration(t)
	script := "process.stdout.write(require('util').format(" + replies + ", " + rightLEO + "))\n"
	check := func(files map[string]string, want string) {
		maps.Copy(files, map[string]string{"tsconfig.json": "{}"})
		if got := folderGrader(t)(t, writeTree(t, files), false); !strings.Contains(fmt.Sprint(got.ChoiceDoubts), want) {
			t.Errorf("the doubts are %v; want %q", got.ChoiceDoubts, want)
		}
	}
	needTools(t, "tsx")
	check(map[string]string{"package.json": `{"main":"index.js"}`, "index.js": script, "index.ts": script}, "index.js was not, although package.json names it")
	t.Setenv("PATH", pathWith(t, "gcc", "g++", "python3", "node"))
	check(map[string]string{"package.json": `{"main":"dist/index.js"}`, "dist/index.js": script, "src/index.ts": script}, "dist/index.js was graded, and src/index.ts was not")
}
