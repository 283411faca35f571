package recipe

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

func TestAJavaFileGetsTheNameOfItsClassUnlessThatIsTaken(t *testing.T) {
	const leader = "public class Leader {}"
	for _, test := range []struct {
		name  string
		files texts
		want  string
	}{
		{"a platform has renamed it", texts{"a.java": leader, "Log.java": "class Log {}"}, "Leader.java"},
		{"only the case is wrong", texts{"leader.java": leader}, "Leader.java"},
		{"another file has the name", texts{"a.java": leader, "Leader.java": leader}, "a.java"},
		{"a folder has it", texts{"a.java": leader, "Leader.java/notes": ""}, "a.java"},
		{"it is too long", texts{"a.java": "public class " + strings.Repeat("L", 300) + " {}"}, "a.java"},
	} {
		w := copyOf(t, test.files)
		sources := sourcesOf(lang.Named("Java"), w.Src)
		slices.Reverse(sources)
		got, err := recipeIn("Java", sources...).ConvertAndRename(w)
		if err != nil || got.Sources[0] != test.want {
			t.Errorf("%s: got %q (%v), want %s first", test.name, got.Sources, err, test.want)
		}
	}
}

func TestSourcesAndTheMakefileAreNewerThanTheOtherFiles(t *testing.T) {
	w := copyOf(t, texts{"Makefile": "", "isr.c": "", "isr.o": ""})
	if err := (Recipe{Language: lang.Language{Name: MakefileName}}).ResetTimes(w); err != nil {
		t.Fatal(err)
	}
	object, _ := os.Stat(filepath.Join(w.Src, "isr.o"))
	for _, name := range []string{"Makefile", "isr.c"} {
		if info, err := os.Stat(filepath.Join(w.Src, name)); err != nil || !info.ModTime().After(object.ModTime()) {
			t.Errorf("%s is not newer than isr.o (%v)", name, err)
		}
	}
}

func TestSanitizersAreRemovedOnlyUnderAMemoryLimit(t *testing.T) {
	const flags = "CFLAGS = -fsanitize=undefined,address,leak\n"
	long := flags + strings.Repeat("#", fileinfo.MaxSourceText)
	for _, test := range []struct {
		name, text string
		level      runner.Level
		isRemoved  bool
	}{
		{"in the sandbox", flags, runner.LevelFull, runtime.GOOS == "linux"},
		{"without limits", flags, runner.LevelNone, false},
		{"the Makefile is too long to be read whole", long, runner.LevelFull, false},
	} {
		w, want := copyOf(t, texts{"Makefile": test.text}), test.text
		if test.isRemoved {
			want = "CFLAGS = -fsanitize=undefined\n"
		}
		_, notes, err := Recipe{Language: lang.Language{Name: MakefileName}}.WithoutSanitizers(w, test.level)
		got, _ := os.ReadFile(filepath.Join(w.Src, "Makefile"))
		if err != nil || string(got) != want ||
			strings.Contains(strings.Join(notes, ""), "=address") != test.isRemoved {
			t.Errorf("%s: got %.50q, with the notes %q (%v)", test.name, got, notes, err)
		}
	}
}

func TestWhereIncludesAreCorrected(t *testing.T) {
	const wrong = "#include \"inc\\log.h\"\n"
	inCourse := recipeIn("C")
	inCourse.IsCourseEntryPoint = true
	for _, test := range []struct {
		name, file, text string
		recipe           Recipe
		want             int
	}{
		{"a source", "isr.c", wrong, recipeIn("C"), 1},
		{"a header", "isr.h", wrong, recipeIn("C"), 1},
		{"with a Makefile", "isr.c", wrong, Recipe{MakeLanguages: []string{"C"}}, 1},
		{"the course builds it as it is", "isr.c", wrong, inCourse, 0},
		{"the program is in another language", "isr.c", wrong, recipeIn("Python"), 0},
		{"the file is too long", "isr.c", wrong + strings.Repeat(" ", fileinfo.MaxSourceText), recipeIn("C"), 0},
	} {
		w := copyOf(t, texts{test.file: test.text, "inc/log.h": ""})
		notes, err := test.recipe.CorrectIncludes(w)
		isChanged := !strings.Contains(fileinfo.TextOf(filepath.Join(w.Src, test.file)), `\`)
		if err != nil || len(notes) != test.want || isChanged != (test.want > 0) {
			t.Errorf("%s: got the notes %q (%v)", test.name, notes, err)
		}
	}
}

func TestWhenRustcBuildsTheLibraryOfACargoPackage(t *testing.T) {
	const manifest = "[package]\nname = \"my-isr\"\n"
	for _, test := range []struct {
		name, language string
		files          texts
		want           string
	}{
		{"a library", "Rust", texts{"Cargo.toml": manifest, "src/lib.rs": ""}, "my_isr"},
		{"none", "Rust", texts{"Cargo.toml": manifest}, ""},
		{"no package", "Rust", texts{"src/lib.rs": ""}, ""},
		{"a program in C beside it", "C", texts{"Cargo.toml": manifest, "src/lib.rs": ""}, ""},
		{"a package above the submission", "Rust", texts{"../Cargo.toml": manifest, "../src/lib.rs": ""}, ""},
		{
			"a library outside it", "Rust", texts{"Cargo.toml": manifest + "[lib]\npath = \"../a.rs\"",
				"../a.rs": ""}, "",
		},
		{"a name with a blank", "Rust", texts{"Cargo.toml": "[package]\nname = \"a b\"", "src/lib.rs": ""}, ""},
		{
			"a library with a name of its own", "Rust",
			texts{"Cargo.toml": "[package]\nname = \"lab\"\n[lib]\nname = \"isr\"", "src/lib.rs": ""}, "isr",
		},
		{"an invalid manifest", "Rust", texts{"Cargo.toml": "[lib]\nname = \"a\"\npath = 1", "src/lib.rs": ""}, ""},
	} {
		w := copyOf(t, test.files)
		if got := recipeIn(test.language, "src/main.rs").WithCargoLibrary(&w).Library.Name; got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestOnlyAScriptMayBeStartedFromAHigherFolder(t *testing.T) {
	w := copyOf(t, nil)
	w.ProgramDir = filepath.Join(w.Src, "bin")
	for language, want := range map[string]int{"Perl": 1, "Java": 0, "Rust": 0} {
		if got := recipeIn(language).HigherStartLevels(w); len(got) != want {
			t.Errorf("%s: got the levels %v", language, got)
		}
	}
}
