package lang

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

// treeOf makes a folder with the given files, and with an empty file for each of the names.
func treeOf(t *testing.T, files map[string]string, names string) string {
	t.Helper()
	root, all := t.TempDir(), fstest.MapFS{}
	for name := range strings.FieldsSeq(names) {
		all[name] = new(fstest.MapFile)
	}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	return root
}

func TestWhenAPythonFileIsRunAsAModule(t *testing.T) {
	for _, test := range []struct{ name, main, text, others, want string }{
		{"a relative import", "isr/main.py", "from . import log", "", "isr.main"},
		{"its own package by name", "isr/main.py", "from isr.log import leo", "", "isr.main"},
		{"a package inside another", "hw/isr/main.py", "import hw.log", "hw/__init__.py", "hw.isr.main"},
		{"a package beside its own", "isr/main.py", "import log", "log/a.py", "isr.main"},
		{"a module beside its package", "isr/main.py", "import log", "log.py", "isr.main"},
		{"a library", "isr/main.py", "import numpy", "", ""},
		{"a module in its own folder", "isr/main.py", "import log", "log.py isr/log.py", ""},
		{"a package in its own folder", "isr/main.py", "import isr", "isr/isr/a.py", ""},
		{"a folder with a blank", "my isr/main.py", "from . import log", "", ""},
		{"a folder with a dot", "isr.v2/main.py", "from . import log", "", ""},
		{"a folder that looks like a flag", "-isr/main.py", "from . import log", "", ""},
	} {
		root := treeOf(t, map[string]string{test.main: test.text + "\n"}, test.others)
		w := workspace.Dir{Src: root, ProgramDir: filepath.Dir(filepath.Join(root, test.main))}
		l, err := asPythonModule(Named("Python"), &w, "main.py", root)
		if _, got, _ := strings.Cut(l.Run, " -m "); err != nil || got != test.want {
			t.Errorf("%s: got %q (%v), want the module %q", test.name, l.Run, err, test.want)
		}
	}
}

func TestWhichScriptIsOnlyAModule(t *testing.T) {
	texts := map[string]string{
		"main.py": "import log, isr, __main__, Log\nprint('mark')\n", "isr.py": "if __name__ == '__main__': pass",
		"self.py": "import self\n",
	}
	for name, want := range map[string]bool{
		"log.py": true, "a/__init__.py": true, "setup.py": true, "jest.config.js": true,
		"isr.py": false, "__main__.py": false, "mark.py": false, "self.py": false, "log.c": false, "Log.java": false,
	} {
		if l, _ := OfFile(name); l.IsImportedModule(name, texts) != want {
			t.Errorf("%s is a module: %t", name, !want)
		}
	}
}

func TestAGoFileIsRenamedOnlyIfGoWouldRefuseItsName(t *testing.T) {
	for name, want := range map[string]string{"isr.go": "isr.go", "_isr.go": "main.go", "isr_test.go": "main.go"} {
		if got := goFileName(name, nil); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestWhichFilesOfAGoWorkspaceAreCopied(t *testing.T) {
	root := treeOf(t, map[string]string{"go.work": "use ./lib\n"}, "app/go.mod app/main.go app/notes.txt lib/go.mod")
	copied := func() string {
		files := goModuleFiles(filepath.Join(root, "app"))
		return strings.ReplaceAll(filepath.ToSlash(strings.Join(files, " ")), filepath.ToSlash(root)+"/", "")
	}
	if got := copied(); got != "app/go.mod app/main.go go.work lib/go.mod" {
		t.Errorf("got %s", got)
	}
	t.Setenv("HOME", root)
	t.Setenv("USERPROFILE", root)
	if got := copied(); got != "app/go.mod app/main.go" {
		t.Errorf("with a workspace in the home folder: got %s", got)
	}
}

func TestAGoWorkspaceCountsOnlyForAModuleInsideTheSubmission(t *testing.T) {
	root := treeOf(t, nil, "go.work app/go.mod")
	app, module := filepath.Join(root, "app"), Named("Go").InModule()
	for _, test := range []struct {
		name, src string
		language  Language
		want      bool
	}{
		{"a module", root, module, true},
		{"a file without a module", root, Named("Go"), false},
		{"the workspace is outside", app, module, false},
	} {
		l, err := inWorkspace(test.language, &workspace.Dir{Src: test.src, ProgramDir: app}, "", "")
		if got := !slices.Contains(l.BuildEnv, "GOWORK=off"); err != nil || got != test.want {
			t.Errorf("%s: uses the workspace: %t (%v)", test.name, got, err)
		}
	}
}

func TestATypeScriptPackageIsAModuleOnlyIfItSaysSo(t *testing.T) {
	for manifest, want := range map[string]bool{`{"type": "module"}`: true, `{"type": "commonjs"}`: false, `{`: false} {
		l := withModuleType(withEsbuild(TypeScript()), treeOf(t, map[string]string{"package.json": manifest}, ""))
		if got := !strings.Contains(l.Build, "--format=cjs"); got != want {
			t.Errorf("%s: is built as a module: %t", manifest, got)
		}
	}
}

func TestImportMetaIsDefinedOnlyWhereItIsUsed(t *testing.T) {
	const use = "console.log(import.meta.url)\n"
	files := map[string]string{
		"main.ts": use, "log.ts": "let leo\n", "long.ts": use + strings.Repeat(" ", fileinfo.MaxSourceText),
	}
	root := treeOf(t, files, "")
	if err := defineImportMeta(workspace.Dir{Src: root}, ""); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if got, _ := os.ReadFile(filepath.Join(root, name)); (string(got) != text) != (name == "main.ts") {
			t.Errorf("%s has %.80q", name, got)
		}
	}
}

func TestWhatCountsAsAMainFunctionOfC(t *testing.T) {
	const main = "int main(void) {}\n"
	root := treeOf(t, map[string]string{"hw/body.h": main, "above.h": main}, "")
	for text, want := range map[string]bool{
		"#ifdef A\n#endif\n" + main: true, "#include \"body.h\"\n": true, "#include \"../above.h\"\n": false,
		"#ifdef TEST\n" + main + "#endif\n": false,
	} {
		code := WithIncludedFiles(filepath.Join(root, "hw", "isr.c"), text)
		if got := matchesMain(regexp.MustCompile(cMainPattern), code); got != want {
			t.Errorf("%q has one: %t", text, got)
		}
	}
}

func TestANameIsMentionedOnlyAsAWholeWord(t *testing.T) {
	for text, want := range map[string]bool{"main()": true, "run_main()": false, "main2()": false, "domain": false} {
		if Mentions(text, "main") != want {
			t.Errorf("%s mentions main: %t", text, !want)
		}
	}
}

func TestWhichNamesAreSourcesOrDeclarations(t *testing.T) {
	for name, want := range map[string]bool{"log.d.ts": true, "log.d.mts": true, "log.ts": false, "log.d.py": false} {
		if IsDeclarationFile(name) != want {
			t.Errorf("%s is a declaration file: %t", name, !want)
		}
	}
	if Named("C").MatchesFile(".c") {
		t.Error("a file that is called .c is a source")
	}
}

func TestOnlyJavaThatIsNotInUTF8IsConverted(t *testing.T) {
	for _, source := range []string{"// caf\u00e9", "// caf\xe9", "\ufeff// caf\u00e9"} {
		if got := string(javaToUTF8([]byte(source))); got != "// caf\u00e9" {
			t.Errorf("%q: got %q", source, got)
		}
	}
}

func TestAProgramOfTheCourseIsCompiledAgainOnlyIfANewerStandardMayRejectIt(t *testing.T) {
	for _, test := range []struct {
		language, file, text, warnings string
		want                           bool
	}{
		{"C++", "a.cpp", "int leo;", "", false},
		{"C++", "a.cpp", "int leo;", "warning", true},
		{"C++", "a.cpp", "int concept;", "", true},
		{"Rust", "a.rs", "fn main() {}", "", false},
		{"C", "a.c", "int leo;", "warning", false},
	} {
		file := filepath.Join(treeOf(t, map[string]string{test.file: test.text}, ""), test.file)
		if got := Named(test.language).Standards.MayFailWithNewer([]byte(test.warnings), file); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}

func TestTheCoursesScriptStartsTheClassWithTheNameOfTheFile(t *testing.T) {
	const publicStatic = 9
	class := string(classFile(69, publicStatic, "main", "([Ljava/lang/String;)V"))
	for name, want := range map[string]int{"Main.class": 0, "Leader.class": 1, "isr/Main.class": 1} {
		w := workspace.Dir{Out: treeOf(t, map[string]string{name: class}, "")}
		if got := javaCourseProblems(w, "Main.java"); len(got) != want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestASourceThatIsOnlyAModuleHasNoMainFunction(t *testing.T) {
	for name, text := range map[string]string{"C": "int leo;", "Java": "class Log {}", "C#": "class Log {}"} {
		if Named(name).HasMain(text) {
			t.Errorf("%s: %q has one", name, text)
		}
	}
}

func TestOnlyAPlainStringCanNameAFile(t *testing.T) {
	for literal, isKept := range map[string]bool{`"my log.js"`: true, `"say 'log.js'"`: false, "`a\nlog.js`": false} {
		if got := Named("JavaScript").CodeWithStrings("f(" + literal + ")"); strings.Contains(got, "log") != isKept {
			t.Errorf("%s: got %q", literal, got)
		}
	}
}

func TestNoErrorShowsThatAProgramNeedsANewerStandard(t *testing.T) {
	if got := Named("C++").NeededVariant("main.cpp:1:1: error: a", t.TempDir()); got != "" {
		t.Errorf("got %s", got)
	}
}
