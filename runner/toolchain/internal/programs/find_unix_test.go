//go:build unix

package programs

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// folderOf makes a folder with a file for each word. A word is a name, or NAME=KIND for one of the kinds below.
// Without a kind, the file is a program in the language of its extension.
func folderOf(t *testing.T, words string) string {
	t.Helper()
	head, err := fileinfo.HeadOf(os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	const mainOfC = "int main(void) {}\n"
	texts := map[string]string{
		".c": mainOfC, ".cpp": mainOfC, "main": mainOfC, "module": "int leo;\n", ".h": "int leo;\n",
		".py": "print()\n", "importer": "import isr\n", ".js": "console.log()\n", ".ts": "console.log()\n",
		".go": "package main\nfunc main() {}\n", ".mod": "module isr\n", ".json": "{}\n",
		"makefile": "all:\n\tcc *.c\n",
		".java":    "class A { public static void main(String[] a) {} }\n", ".sh": "echo\n", "text": "notes\n",
		"script": "#!/bin/sh\n", "unpermitted": "#!/bin/sh\n", "initials": "MZ wrote this\n",
		"binary": string(head), "lists": "add_executable(a main.c)\n",
		"tested": "#include <gtest/gtest.h>\n" + mainOfC, "macro": "ENTRY(main)\n", "windows": "MZ\x00", "data": "\x00",
		"rust":     "fn main() {}\n",
		"includer": "#include \"impl.h\"\n",
		"course":   `{"entrypoint": "main.py"}`,
		"cmake":    "project(a)\nadd_subdirectory(b)\n",
	}
	all := fstest.MapFS{}
	for word := range strings.FieldsSeq(words) {
		name, kind, hasKind := strings.Cut(word, "=")
		if !hasKind {
			kind = path.Ext(name)
		}
		all[name] = &fstest.MapFile{Data: []byte(texts[kind])}
		switch kind {
		case "script", "binary":
			all[name].Mode = 0o755
		case "launcher":
			all[name].Data = append([]byte(texts["script"]), jarWith(t, "Main-Class: Leader\r\n").Data...)
			all[name].Mode = 0o755
		case ".jar":
			all[name] = jarWith(t, "Main-Class: Leader\r\n")
		}
	}
	folder := t.TempDir()
	if err := os.CopyFS(folder, all); err != nil {
		t.Fatal(err)
	}
	return folder
}

// describe lists programs in their order. A minor one is in parentheses, and a prebuilt one has an exclamation mark.
func describe(programs []Program) string {
	var words []string
	for _, p := range programs {
		word := p.Name
		if p.Prebuilt {
			word += "!"
		}
		if p.Minor {
			word = "(" + word + ")"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func TestWhichProgramsAFolderHas(t *testing.T) {
	for _, test := range []struct{ name, files, want string }{
		{"hidden files and declarations", "isr.py .draft.py types.d.ts notes.txt=text", "isr.py"},
		{"libraries", "isr.py .local/a.py vendor/b.py env/CACHEDIR.TAG env/c.py", "isr.py"},
		{"a package from pip", "isr.py six/__init__.py=empty six/a.py six-1.dist-info/RECORD", "isr.py"},
		{
			"an own package beside one", "isr.py log/__init__.py=empty log/a.py six-1.dist-info/RECORD",
			"isr.py log/a.py",
		},
		{"an own package beside its notes", "isr.py log/__init__.py=empty log/a.py log.txt", "isr.py log/a.py"},
		{"a folder named like a library", "isr.py six/a.py six-1.dist-info/RECORD", "isr.py six/a.py"},
		{"a library's executables", "vendor/tool=script run=script", "run"},
		{"a module", "main.py=importer isr.py", "main.py (isr.py)"},
		{"only a test imports it", "isr.py tests/a.py=importer", "isr.py (tests/a.py)"},
		{"only a build's output imports it", "isr.py out/a.py=importer", "isr.py (out/a.py)"},
		{"a module in C", "isr.c log.c=module", "isr.c"},
		{"modules above the program", "log.c=module app/isr.c", "app/isr.c"},
		{"two main functions", "a.c b.c", "a.c b.c"},
		{"a test of a framework", "isr.c a.c=tested", "isr.c"},
		{"a macro makes the main function", "isr.c=macro b/a.c", "isr.c b/a.c"},
		{"only modules, and a test", "log.c=module tests/a.c", "log.c (tests/a.c)"},
		{"only modules, and a backup", "log.c=module old/a.c", "log.c old/a.c"},
		{"a .jar without a main class", "log.jar=text", ""},
		{"a helper script", "isr.py run.sh", "isr.py (run.sh)"},
		{"scripts and some output", "isr.sh a.sh out/a.py b/notes.txt", "a.sh isr.sh (out/a.py)"},
		{"a script beside a project", "Makefile=makefile log.c=module run.sh", "Makefile (run.sh)"},
		{"a project's main file", "Makefile=makefile isr.c tests/a.c gen.py", "Makefile gen.py (isr.c) (tests/a.c)"},
		{"a main file beside a project", "a/Makefile=makefile a/isr.c b/try.c", "a/Makefile b/try.c (a/isr.c)"},
		{"what tsc has generated", "isr.ts isr.js tsconfig.json", "isr.ts"},
		{"what it may have generated", "a/isr.ts a/isr.js b/c.py", "a/isr.ts b/c.py (a/isr.js)"},
		{"an old build of a lost main file", "src/log.c=module bin/isr=binary", ""},
		{"a folder that is named like an archive", "isr.jar/isr.py", "isr.jar/isr.py"},
		{"an archive that begins with a script to start it", "isr.jar=launcher", "isr.jar!"},
		{"a file that is named like a folder of libraries", "vendor=text work/a.py work/b.py", "work/a.py work/b.py"},
		{"the main function is in an included file", "a.c=includer impl.h=main b.c", "a.c b.c"},
		{"an archive beside a program in Rust", "isr.rs=rust lib.jar", "isr.rs"},
	} {
		if got := describe(Find(folderOf(t, test.files))); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

func TestWhichProgramIsTheDefault(t *testing.T) {
	for _, test := range []struct{ name, files, want string }{
		{"two main functions would be linked", "a.c b.c", ""},
		{"a module", "isr.c log.c=module", "isr.c"},
		{"its backup, and the original elsewhere", "isr.c log_old.c=module lib/log.c=module", ""},
		{"only its backup", "isr.c log_old.c=module", "isr.c"},
		{"modules in two folders", "isr.c log.c=module lib/mark.c=module", "isr.c"},
		{"its backup, and a test elsewhere", "isr.c log_old.c=module tests/log.c=module", "isr.c"},
		{"its backup, and a script elsewhere", "isr.c log_old.c=module tools/gen.py", "isr.c"},
		{"Go takes no module from another folder", "a.go log_old.go=module lib/log.go=module", "a.go"},
		{"a macro makes the main function", "isr.c=macro log_old.c=module lib/log.c=module", "isr.c"},
		{"a script need not mention main", "isr.py tools/a.c", "isr.py"},
		{"the only other program is itself a module", "log.c=module old/a.py=importer lib/isr.py", "log.c"},
		{"the main file is named like a backup", "isr_old.c lib/log.c=module", "isr_old.c"},
	} {
		got := lists.Filter(Find(folderOf(t, test.files)), func(p Program) bool { return p.Default })
		if describe(got) != test.want {
			t.Errorf("%s: got %q, want %q", test.name, describe(got), test.want)
		}
	}
}

func TestWhichSingleFileIsAProgram(t *testing.T) {
	for word, want := range map[string]string{
		"isr.py": "isr.py", "isr=script": "isr", "isr=binary": "isr!", "isr.jar": "isr.jar!", "notes=text": "",
	} {
		name, _, _ := strings.Cut(word, "=")
		if got := describe(Find(filepath.Join(folderOf(t, word), name))); got != want {
			t.Errorf("%s: got %q, want %q", word, got, want)
		}
	}
}

func TestWhichBinaryIsLeftFromAnOldBuild(t *testing.T) {
	for files, want := range map[string]bool{ // the first file is the one in question
		"build/isr=binary isr.c":              true,
		"x64/Debug/isr=binary isr.java":       true,
		"a/isr=binary a/CMakeCache.txt isr.c": true,
		"build/isr=windows isr.c":             true,
		"build/isr=data isr.c":                false,
		"isr=binary isr.c":                    false,
		"build/isr=binary isr.py":             false,
		"build/isr=script isr.c":              false,
		"build/isr=initials isr.c":            false,
	} {
		name, _, _ := strings.Cut(files, "=")
		if got := searchFolder(folderOf(t, files)).isOldBuild(name); got != want {
			t.Errorf("the first of %s is an old build: %t", files, got)
		}
	}
}

func TestWhatElseIsTriedIfNoProgramWorks(t *testing.T) {
	for _, test := range []struct{ name, files, want string }{
		{"a backup", "isr.c isr.c.bak=main log.c.bak=module old.c.bak=empty old.py.bak=empty", "(isr.c.bak)"},
		{"an executable", "main.py run=script other.py=script", "(run)"},
		{"an executable backup is listed once", "main.py old.py.bak=script", "(old.py.bak)"},
		{"it is the program itself", "run=script", ""},
		{"an old build", "isr.c build/isr=binary", ""},
		{"a script that may use objects", "main.py log.c=module log.o", "(main.py!)"},
		{"a binary is listed once", "isr.c isr=binary", "(isr!)"},
	} {
		folder := folderOf(t, test.files)
		if got := describe(Fallbacks(folder, Find(folder))); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestABinaryBesideScriptsIsAProgramUnlessASourceIsPlainlyTheStudents(t *testing.T) {
	for files, want := range map[string]string{
		"isr.jar gen.py":                  "gen.py (isr.jar!)",
		"isr.jar main.py":                 "main.py",
		"isr.jar main.sh":                 "main.sh (isr.jar!)",
		"isr.jar isr.c":                   "isr.c",
		"tests/isr.jar gen.py":            "gen.py",
		"isr.jar gen_old.py":              "gen_old.py isr.jar!",
		"isr.jar gen.py out/a.py":         "gen.py (out/a.py) (isr.jar!)",
		"run=script gen.py":               "gen.py",
		"isr.py=unpermitted other/log.py": "isr.py other/log.py",
		"main.sh=unpermitted isr.jar":     "main.sh (isr.jar!)",
	} {
		if got := describe(Find(folderOf(t, files))); got != want {
			t.Errorf("%s: got %s, want %s", files, got, want)
		}
	}
}

func TestABinaryIsNotMinorBesideAScriptThatIsOnlyAModule(t *testing.T) {
	programs := Find(folderOf(t, "a.jar old/a.py=importer lib/isr.py"))
	if !slices.ContainsFunc(programs, func(p Program) bool { return p.Name == "a.jar" && !p.Minor }) {
		t.Errorf("got %s", describe(programs))
	}
}

func relativeTo(folder string, files []string) string {
	for i, file := range files {
		files[i] = fileinfo.Relative(folder, file)
	}
	return strings.Join(files, " ")
}

func TestWhichFilesAreRemovedBeforeABuild(t *testing.T) {
	for files, want := range map[string]string{
		"isr.c isr.o isr.d a.out=binary other.d log.c=empty": "a.out isr.d isr.o",
		"Makefile=makefile isr.o isr":                        "isr.o",
		"isr.c=empty isr.o":                                  "",
		"isr.py tool=binary":                                 "",
		"isr.c vendor/log.o":                                 "",
	} {
		folder := folderOf(t, files)
		if got := relativeTo(folder, buildOutput(folder)); got != want {
			t.Errorf("%s: got %q, want %q", files, got, want)
		}
	}
}

func TestWhichPathsBelongToAProgram(t *testing.T) {
	for _, test := range []struct{ files, inside, want string }{
		{"a/Makefile=makefile a/isr.c notes.txt", ".", "a"},
		{"CMakeLists.txt=lists main.c notes.txt", ".", "main.c"},
		{"CMakeLists.txt=cmake main.c notes.txt", ".", "."},
		{"go.mod a/main.go a/notes.txt", "a", "main.go"},
	} {
		folder := filepath.Join(folderOf(t, test.files), test.inside)
		if got := relativeTo(folder, Find(folder)[0].Paths(folder)); got != test.want {
			t.Errorf("%s: got %q, want %q", test.files, got, test.want)
		}
	}
}

func TestTheSourcesOfAFolderIncludeHeadersAndNoFolders(t *testing.T) {
	folder := folderOf(t, "isr.h gen.py isr.c notes.txt old.c/notes.txt .gitignore .idea/a.c vendor/a.c lib/log.c")
	if got := strings.Join(Sources(folder, "C", nil), " "); got != "isr.c lib/log.c gen.py isr.h" {
		t.Errorf("got %s", got)
	}
}

func TestAFileOutsideTheSubmissionIsNeverItsProgram(t *testing.T) {
	folder := folderOf(t, "hw/a/isr.ts hw/a/isr.js hw/b/c.py tsconfig.json other.py other.jar")
	hw := filepath.Join(folder, "hw")
	for _, name := range []string{"other.py", "other.jar"} {
		if err := os.Symlink(filepath.Join(folder, name), filepath.Join(hw, "b", name)); err != nil {
			t.Fatal(err)
		}
	}
	if got, want := describe(Find(hw)), "a/isr.ts b/c.py (a/isr.js)"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestACourseFolderHasOnlyItsEntryPoint(t *testing.T) {
	folder := folderOf(t, ".shipthatcode.json=course main.py a.py run_tests=script")
	programs := Find(folder)
	if got := describe(slices.Concat(programs, Fallbacks(folder, programs))); got != "main.py" || !programs[0].Default {
		t.Errorf("got %s from %+v", got, programs)
	}
}

func TestTheSearchOfAHugeFolderIsBounded(t *testing.T) {
	var words strings.Builder
	for i := range maxSources + 1 {
		fmt.Fprintf(&words, "a/%d.py ", i)
	}
	for i := range max(maxJars, maxBackups) + 1 {
		fmt.Fprintf(&words, "%d.jar=text b/%[1]d.c.bak=main ", i)
	}
	s := searchFolder(folderOf(t, words.String()))
	isSource := func(p Program) bool { return path.Ext(p.Name) == ".py" }
	if len(s.sources) != maxSources || len(s.jars) != maxJars || len(s.backups) != maxBackups ||
		slices.ContainsFunc(s.backups, isSource) {
		t.Errorf("got %d sources, %d archives and the backups %s", len(s.sources), len(s.jars), describe(s.backups))
	}
}

func TestSourcesAreReadOnlyUpToALimit(t *testing.T) {
	s := searchFolder(folderOf(t, "a.c b.c"))
	s.textLeft = 1
	if s.addSources(); describe(s.programs) != "a.c" {
		t.Errorf("got %s", describe(s.programs))
	}
}
