package recipe

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/installed"
)

func cmakeFolder(t testing.TB) string {
	const main = "int main(void) { return 0; }\n"
	folder, files := t.TempDir(), fstest.MapFS{}
	for name, text := range map[string]string{"main.c": main, "try.c": main, "tests/check.c": main, "isr.c": "int a;", "src/my log.cpp": "int b;", "old.c": "int a;"} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(folder, files); err != nil {
		t.Fatal(err)
	}
	return folder
}

func sourcesByCMake(t testing.TB, folder, text string) []string {
	if err := os.WriteFile(filepath.Join(folder, cmakeFile), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	r, _, _ := RecognizeCMake(folder)
	return r.Sources
}

var cmakeExamples = []struct{ rule, text, want string }{
	{"the main file comes first", "add_executable(leader isr.c isr.h main.c)", "main.c isr.c"},
	{"case and comments do not matter", "\ufeffADD_EXECUTABLE (x main.c # old.c (of May)\r\n #[[ old.c\n ]] isr.c)\r\n# add_executable(y try.c)", "main.c isr.c"},
	{"a plain set", "project(p C)\nset(A isr.c)\nset(B ${A} \"main.c\")\nadd_executable(${PROJECT_NAME} ${B})", "main.c isr.c"},
	{"the last set counts", "set(A old.c)\nset(A isr.c)\nadd_executable(x ${A} main.c)", "main.c isr.c"},
	{"a path may have a blank", "add_executable(x main.c \"${CMAKE_CURRENT_SOURCE_DIR}/src/my log.cpp\")", "main.c src/my log.cpp"},
	{"a test is not the program", "add_executable(t tests/check.c isr.c)\nadd_executable(x try.c isr.c)", "try.c isr.c"},
	{"a usual name wins", "add_executable(x try.c old.c)\nadd_executable(y main.c isr.c)", "main.c isr.c"},
	{"two builds of one main file say nothing", "add_executable(x main.c old.c)\nadd_executable(y main.c isr.c)", ""},
	{"a library is not plain", "add_library(a STATIC isr.c)\nadd_executable(x main.c)\ntarget_link_libraries(x a)", ""},
	{"nor is a condition", "if(MSVC)\n set(F /W4)\nendif()\nadd_executable(x main.c isr.c)", ""},
	{"or a glob", "set(A isr.c)\nfile(GLOB A *.c)\nadd_executable(x main.c ${A})", ""},
	{"or a cached variable", "set(A isr.c)\nset(A old.c CACHE STRING \"\")\nadd_executable(x main.c ${A})", ""},
	{"a generator expression is unknown", "add_executable(x main.c $<TARGET_OBJECTS:a>)", ""},
	{"a source is missing", "add_executable(x main.c gone.c)", ""},
	{"a source is outside", "add_executable(x main.c ../001/isr.c)", ""},
	{"a variable grows without end", "set(A a.c)\n" + strings.Repeat("set(A ${A} ${A})\n", 60) + "add_executable(x main.c ${A})", ""},
}

func TestTheSourcesThatCMakeListsNames(t *testing.T) {
	folder := cmakeFolder(t)
	for _, test := range cmakeExamples {
		if got := strings.Join(sourcesByCMake(t, folder, test.text), " "); got != test.want {
			t.Errorf("%s: the sources are %q; want %q", test.rule, got, test.want)
		}
	}
}

func checkSourcesExist(t *testing.T, folder, text string) {
	for _, source := range sourcesByCMake(t, folder, text) {
		if _, err := os.Stat(filepath.Join(folder, source)); err != nil || !filepath.IsLocal(source) {
			t.Errorf("%q gives the source %q (%v)", text, source, err)
		}
	}
}

func TestAnyCMakeListsGivesOnlySourcesOfItsFolder(t *testing.T) {
	folder, random := cmakeFolder(t), rand.New(rand.NewPCG(81, 0))
	for range 300 {
		a, b := cmakeExamples[random.IntN(len(cmakeExamples)-1)].text, cmakeExamples[random.IntN(len(cmakeExamples)-1)].text
		checkSourcesExist(t, folder, a[:random.IntN(len(a)+1)]+b[random.IntN(len(b)):])
	}
}

func FuzzCMakeLists(f *testing.F) {
	for _, test := range cmakeExamples {
		f.Add(test.text)
	}
	f.Fuzz(func(t *testing.T, text string) { checkSourcesExist(t, cmakeFolder(t), text) })
}

func TestOnWindowsTheGeneratorFitsTheToolsThatWereFound(t *testing.T) {
	tools := map[string]installed.Tool{"cc": {Path: `C:\mingw\gcc.exe`}}
	for _, step := range [][2]string{{"make", "Unix Makefiles"}, {"mingw32-make", "MinGW Makefiles"}, {"ninja", "Ninja"}} {
		tools[step[0]] = installed.Tool{}
		if env := CMakeEnv("windows", tools); !slices.Contains(env, "CMAKE_GENERATOR="+step[1]) || !slices.Contains(env, `CC=C:\mingw\gcc.exe`) {
			t.Errorf("with %s, got %q", step[0], env)
		}
	}
	if env := CMakeEnv("linux", tools); env != nil {
		t.Errorf("on Linux, got %q", env)
	}
}
