package toolchain_test

import (
	"strings"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// These stand-ins write a program that prints how it was built. Words in the sources make them fail.
const (
	standInCompiler = `#!/bin/sh
case "$*" in *main.c*) ;; *) exit 0 ;; esac
grep -q TYPO main.c && { echo 'main.c:1:1: error: direct typo'; exit 1; }
grep -q GENERATED main.c && { echo 'main.c:1:1: fatal error: direct.h: No such file'; exit 1; }
case "$*" in *-DNDEBUG*) how=release ;; *) how=direct ;; esac
while [ "$1" != -o ]; do shift; done
printf '#!/bin/sh\necho %s\n' $how >"$2"
chmod +x "$2"
`
	standInCMake = `#!/bin/sh
if [ "$1" = --build ]; then
	grep -q UNBUILDABLE CMakeLists.txt && { echo 'main.c:1:1: error: cmake build'; exit 1; }
	printf '#!/bin/sh\necho cmake\n' >"$2/isr"
	exec chmod +x "$2/isr"
fi
[ "$2" = -S ] || exit 0
grep -q INVALID CMakeLists.txt && { echo 'CMake Error: cmake configure'; exit 1; }
mkdir -p "$5/.cmake/api/v1/reply"
echo '{"name": "isr", "type": "EXECUTABLE", "artifacts": [{"path": "isr"}], "sources": [{"path": "main.c"}]}' \
	>"$5/.cmake/api/v1/reply/target-isr.json"
`
)

func TestWhenCMakeBuildsAProgram(t *testing.T) {
	const (
		plain   = "project(isr)\nadd_executable(isr main.c)\n"
		other   = plain + "enable_testing()\n"
		defines = plain + "add_definitions(-DLAG)\n"
		release = "set(CMAKE_BUILD_TYPE Release)\n"
		modules = plain + "target_sources(isr PUBLIC FILE_SET CXX_MODULES FILES a.cppm)\n"
	)
	r := openRunner(t, runner.LevelNone)
	with := toolchain.NewTools(installTools(t, files{"gcc": standInCompiler, "cmake": standInCMake}))
	without := toolchain.NewTools(installTools(t, files{"gcc": standInCompiler}))
	for _, test := range []struct {
		name, lists, source string
		tools               *toolchain.Tools
		want, doubt         string
	}{
		{"a plain project", plain, "", with, "direct", ""},
		{"one with macros", defines, "", with, "cmake", ""},
		{"a plain release", plain + release, "assert", with, "release", ""},
		{"a release without assertions", plain + release, "", with, "direct", ""},
		{"another release", other + release, "assert", with, "cmake", ""},
		{"only CMake can build it", other, "TYPO", with, "cmake", ""},
		{"CMake is missing", defines, "", without, "direct", "CMake is not installed"},
		{"Ninja is missing", modules + defines, "", with, "direct", "CMake or Ninja is not installed"},
		{"the project is invalid", defines + "#INVALID", "", with, "direct", "CMake could not build"},
		{"only the compiler can build it", defines + "#UNBUILDABLE", "", with, "direct", "CMake could not build"},
		{"both fail to compile", other + "#UNBUILDABLE", "TYPO", with, "cmake build", ""},
		{"both fail, and the sources are listed", plain + "#UNBUILDABLE", "TYPO", with, "direct typo", ""},
		{"a typo in an invalid project", other + "#INVALID", "TYPO", with, "direct typo", "CMake could not build"},
		{"a generated header in one", other + "#INVALID", "GENERATED", with, "cmake configure", ""},
		{"a typo, and CMake is missing", other, "TYPO", without, "direct typo", "CMake is not installed"},
	} {
		t.Run(test.name, func(t *testing.T) {
			path := folder(t, files{"CMakeLists.txt": test.lists,
				"main.c": "int main(void) {} // " + test.source + "\n"})
			submission := toolchain.Submission{Path: path, Program: &toolchain.Program{Name: "main.c", Default: true}}
			p, err := toolchain.Prepare(t.Context(), r, submission,
				toolchain.Options{Tools: test.tools, CacheRoot: cacheRoot})
			got := string(compilerOutput(err))
			if err == nil {
				defer p.Close()
				got = run(t, r, p, "")
			}
			doubt := strings.Join(p.Duplicates, " ")
			if !strings.Contains(got, test.want) || !strings.Contains(doubt, test.doubt) ||
				test.doubt == "" && doubt != "" {
				t.Errorf("got %q (%v), with the doubt %q; want %q and %q", got, err, doubt, test.want, test.doubt)
			}
		})
	}
}

const projectWithMacros = "project(isr)\nadd_executable(isr main.c)\nadd_definitions(-DLAG)\n"

func TestWhatBesideTheMainFileDecidesWhetherCMakeRuns(t *testing.T) {
	const main, log = "int leo(void);\nint main(void) { return leo(); }\n", "int leo(void) { return 0; }\n"
	r := openRunner(t, runner.LevelNone)
	standIns := toolchain.NewTools(installTools(t, files{"gcc": standInCompiler, "cmake": standInCMake}))
	for _, test := range []struct {
		situation string
		files     files
		isDefault bool
		want      string
	}{
		{
			"the course ignores the project",
			files{"CMakeLists.txt": projectWithMacros, manifestName: manifest("c", "main.c")}, true, "direct\n",
		},
		{
			"only the project knows which version is meant",
			files{"CMakeLists.txt": "project(isr)\nenable_testing()\n", "log.c": log, "log2.c": log + "\n"},
			false, "cmake\n",
		},
	} {
		test.files["main.c"] = main
		program := &toolchain.Program{Name: "main.c", Default: test.isDefault}
		p, err := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: folder(t, test.files), Program: program},
			toolchain.Options{Tools: standIns, CacheRoot: cacheRoot})
		if err != nil {
			t.Fatalf("%s: %v", test.situation, err)
		}
		if got := run(t, r, p, ""); got != test.want {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
		_ = p.Close()
	}
}

func TestADirectBuildStandsInForAProjectOnlyIfItBehavesAlike(t *testing.T) {
	r := openRunner(t, runner.LevelNone)
	standIns := toolchain.NewTools(installTools(t, files{"gcc": standInCompiler, "cmake": standInCMake}))
	for _, test := range []struct {
		situation, source string
		isSame, want      bool
	}{
		{"the macros change nothing", "", true, true},
		{"they change the replies", "", false, false},
		{"it does not compile without them", "TYPO", true, false},
	} {
		path := folder(t, files{"CMakeLists.txt": projectWithMacros, "main.c": "int main(void) {} // " + test.source})
		submission := toolchain.Submission{Path: path, Program: &toolchain.Program{Name: "main.c", Default: true}}
		p, err := toolchain.Prepare(t.Context(), r, submission,
			toolchain.Options{Tools: standIns, CacheRoot: cacheRoot})
		if err != nil {
			t.Fatal(err)
		}
		direct, got := p.DirectBuild(t.Context(), r, func(toolchain.Prepared) bool { return test.isSame })
		if got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
		_ = direct.Close()
		_ = p.Close()
	}
}
