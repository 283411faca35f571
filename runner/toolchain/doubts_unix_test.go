//go:build unix

package toolchain

import (
	"strings"
	"testing"
)

const (
	plainProject = "project(isr)\nadd_executable(isr main.c)\n"
	withMacro    = plainProject + "set(CMAKE_C_FLAGS -DLAG)\n"
	typo         = "main.c:1:1: error: typo"
)

func TestWhatAStudentIsToldIfCMakeListsIsNotApplied(t *testing.T) {
	const failed, missing = "CMake could not build the project. ", "CMake is not installed. "
	const guess = "It may choose other sources"
	twoHeaders := texts{"main.c": "#include \"log.h\"\n" + mainOfC, "a/log.h": "int a;\n", "b/log.h": "int b;\n"}
	for _, test := range []struct {
		situation, tools, lists string
		files                   texts
		ofCompiler, ofCMake     string
		want                    string
	}{
		{"a typo outside any project", "cc", "", nil, typo, "", ""},
		{"a typo in a plain project", "cc", plainProject, nil, typo, "", ""},
		{"a macro might fix it", "cc", withMacro, nil, typo, "", missing + guess},
		{"two headers fit", "cc", plainProject, twoHeaders, "", "", missing + guess},
		{"the compiler takes too long", "cc", withMacro, nil, tooSlow, "", ""},
		{"CMake names its error", "cc cmake", withMacro, nil, "", "CMake Error: a", failed + "The error was"},
		{"CMake names none", "cc cmake", withMacro, nil, "", "Aborted", failed + guess},
	} {
		if test.files == nil {
			test.files = texts{}
		}
		if test.files["main.c"] == "" {
			test.files["main.c"] = mainOfC
		}
		if test.lists != "" {
			test.files["CMakeLists.txt"] = test.lists
		}
		m := machineWith(t, test.tools)
		m.reply = func(s buildStep) string {
			if s.has("cmake") {
				return test.ofCMake
			}
			return test.ofCompiler
		}
		c := m.compile(t, mainOf(folderOf(t, test.files), "main.c"), false)
		_, got, _ := strings.Cut(strings.Join(c.common.Notes, "\n"), "CMakeLists.txt was not applied, because ")
		if !strings.HasPrefix(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s: got the notes %q, want %q", test.situation, c.common.Notes, test.want)
		}
	}
}

func TestCMakeIsNotSaidToBeMissingIfItBuildsNoExecutable(t *testing.T) {
	const target = `{"name": "isr", "type": "EXECUTABLE", "artifacts": [{"path": "isr"}],` +
		` "sources": [{"path": "main.c"}]}`
	for _, lists := range []string{withMacro, withMacro + "set(CMAKE_CXX_SCAN_FOR_MODULES ON)\n"} {
		m := machineWith(t, "cc cmake ninja")
		m.reply = func(s buildStep) string {
			if s.has("-B") {
				writeTexts(t, s.words[5], texts{".cmake/api/v1/reply/target-isr.json": target})
			}
			return ""
		}
		c := m.compile(t, mainOf(folderOf(t, texts{"CMakeLists.txt": lists, "main.c": mainOfC}), "main.c"), false)
		if got := strings.Join(c.common.Duplicates, " "); !strings.HasSuffix(got, "CMake could not build the project") {
			t.Errorf("%q: got the doubt %q (%v)", lists, got, c.err)
		}
	}
}

func TestCMakeRunsAgainOnlyIfTheProjectAsksForANewerOne(t *testing.T) {
	root := folderOf(t, texts{"CMakeLists.txt": withMacro, "main.c": mainOfC})
	for reply, want := range map[string]int{
		"CMake 9.0 or higher is required.  You are running version 4.4.0": 2, "CMake Error: Parse error": 1,
	} {
		m := machineWith(t, "cc cmake")
		m.reply = func(s buildStep) string {
			if s.has("cmake") {
				return reply
			}
			return ""
		}
		if m.compile(t, mainOf(root, "main.c"), false); m.count("cmake") != want {
			t.Errorf("%s: CMake ran %d times, want %d", reply, m.count("cmake"), want)
		}
	}
}

func TestADirectBuildDoesNotStandInForAProjectWithTwoVersionsOfAModule(t *testing.T) {
	const log = "int leo(void) { return 0; }\n"
	for other, want := range map[string]bool{"notes.txt": true, "log2.c": false} {
		p := builtFrom(t, "C", "", texts{
			"main.c": "int leo(void);\nint main(void) { return leo(); }\n", "log.c": log, other: log + "\n",
		})
		m := machineWith(t, "cc")
		p.Spec.Argv = []string{"main"}
		p.build.preparer = *m.preparer()
		direct, got := p.DirectBuild(t.Context(), m, func(Prepared) bool { return true })
		if got != want {
			t.Errorf("beside %s: got %t", other, got)
		}
		if got {
			_ = direct.Close()
		}
	}
}
