package recipe

import (
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

func TestWhichFileOfAFolderIsItsProgram(t *testing.T) {
	const (
		code     = "print(1)\n"
		mainOfGo = "package main\nfunc main() {}\n"
		toDist   = `{"main": "dist/isr.js"}`
	)
	for _, test := range []struct {
		name  string
		files texts
		want  string
	}{
		{"an empty main file", texts{"main.py": "", "isr.py": code}, "isr.py"},
		{"the main function is in the second file", texts{"a.c": "int a;", "b.c": mainOfC}, "b.c"},
		{"a Makefile of CMake", texts{"Makefile": "# CMAKE generated file\n", "isr.c": mainOfC}, "isr.c"},
		{"notes beside the only folder", texts{"notes.txt": "a", "hw/isr.py": code}, "isr.py"},
		{"tests and docs beside it", texts{"docs/a": "", "hw/isr.py": code, "test/a": "", "tests/a": ""}, "isr.py"},
		{"a package names its TypeScript", texts{"package.json": `{"main": "isr.ts"}`, "isr.ts": code}, "isr.ts"},
		{
			"it names tsc's output", texts{"package.json": toDist, "tsconfig.json": "{}", "src/isr.ts": code},
			"src/isr.ts",
		},
		{"it does not use tsc", texts{"package.json": toDist, "dist/isr.js": code, "src/isr.ts": code}, "dist/isr.js"},
		{"its source is not in src", texts{"package.json": toDist, "tsconfig.json": "{}", "isr.ts": code}, "isr.ts"},
		{"a module with its main package at the top", texts{"go.mod": "module a", "a.go": mainOfGo}, "go.mod"},
		{"it names a text", texts{"package.json": `{"main": "a.txt"}`, "a.txt": "a", "index.js": code}, "index.js"},
		{
			"a Go module", texts{"go.mod": "module a", "_old.go": "", "cmd/main.go": mainOfGo, "x/a.txt": mainOfGo},
			"go.mod",
		},
	} {
		w := copyOf(t, test.files)
		r, err := Recognize(&w, "")
		if got := r.MainFile(w.ProgramDir); err != nil || got != test.want {
			t.Errorf("%s: got %s (%v), want %s", test.name, got, err, test.want)
		}
	}
}

func TestTheMainPackagesOfAModuleWhoseFolderGoWouldIgnore(t *testing.T) {
	const main = "package main\n"
	w := copyOf(t, texts{"_hw/_a.txt": "", "_hw/a/main.go": main, "_hw/b/main.txt": main, "_hw/c/a.go": "broken"})
	if got := strings.Join(mainPackages(filepath.Join(w.Src, "_hw")), " "); got != "a" {
		t.Errorf("got %q, want a", got)
	}
}

func TestAShebangDecidesOnlyForAnUnknownOrSecondaryExtension(t *testing.T) {
	const python = "#!/usr/bin/env python3\n"
	for _, test := range []struct {
		name, text string
		byShebang  bool
	}{{"a.sh", python, true}, {"a", python, true}, {"a.sh", "echo", false}, {"a.js", python, false}} {
		w := copyOf(t, texts{test.name: test.text})
		want := lang.OfProgram([]byte(python)).Name
		single, err := RecognizeFile(w, "", test.name)
		inFolder := FromUsedSources(filepath.Join(w.Src, test.name), w.Src)
		for _, r := range []Recipe{single, inFolder} {
			if err != nil || (r.Language.Name == want) != test.byShebang ||
				!test.byShebang && !r.Language.MatchesFile(test.name) {
				t.Errorf("%+v: got %s (%v)", test, r.Language.Name, err)
			}
		}
	}
}

func TestWhichOtherVersionOfAScriptMayBeMeant(t *testing.T) {
	naming := func(main string) string { return `{"main": "` + main + `"}` }
	for _, test := range []struct {
		name    string
		files   texts
		want    string
		isNamed bool
	}{
		{"one of the same name", texts{"isr.js": "a"}, "isr.js", false},
		{"the package names one", texts{"package.json": naming("app.js"), "app.js": "a"}, "app.js", true},
		{"that is missing", texts{"package.json": naming("app.js")}, "", false},
		{"that is tsc's output", texts{"package.json": naming("dist/app.js"), "dist/app.js": "a"}, "", false},
		{"that is the graded file", texts{"package.json": naming("isr.ts"), "isr.ts": "a"}, "", false},
		{"that is outside", texts{"package.json": naming("../app.js"), "../app.js": "a"}, "", false},
		{"the package is outside", texts{"../package.json": naming("app.js"), "../app.js": "a"}, "", false},
	} {
		w, r := copyOf(t, test.files), Recipe{Language: lang.TypeScript(), Sources: []string{"isr.ts"}}
		if got, isNamed := r.OtherScript(w); got != test.want || isNamed != test.isNamed {
			t.Errorf("%s: got %q, %t", test.name, got, isNamed)
		}
		r.IsCourseEntryPoint = true
		if got, _ := r.OtherScript(w); got != "" {
			t.Errorf("%s: got %q, although the course names the file", test.name, got)
		}
	}
}

func TestAnotherVersionOfASourceIsListedUnlessSomethingHasChosen(t *testing.T) {
	const log = "int leo(void) { return 0; }\n"
	w := copyOf(t, texts{"main.c": "int leo(void);\nint main(void) { return leo(); }", "log.c": log,
		"log2.c": log + "\n"})
	plain := recipeIn("C", "main.c", "log.c")
	byCMake, inCourse := plain, plain
	byCMake.IsListedByCMake = true
	inCourse.IsCourseEntryPoint = true
	a, b, c := plain.Alternatives(w), byCMake.Alternatives(w), inCourse.Alternatives(w)
	if len(a) != 1 || b != nil || c != nil {
		t.Errorf("got %v, with CMake %v, and in the course %v; want only one in the first", a, b, c)
	}
}

func TestAManifestAboveTheSubmissionCountsOnlyForTheUsersOwnFile(t *testing.T) {
	w := copyOf(t, texts{"../Cargo.toml": "[package]\nedition = \"2024\"\n", "../go.mod": "module a\n", "main.go": ""})
	for root, want := range map[string]string{"": "--edition 2024", w.Src: ""} {
		r := recipeIn("Rust").WithStatedStandard(filepath.Join(w.Src, "main.rs"), root)
		if got := r.Language.Standards.Stated; got != want {
			t.Errorf("below %q: got %q, want %q", root, got, want)
		}
	}
	for root, want := range map[string]bool{w.Root: true, w.Src: false} {
		env := strings.Join(FromUsedSources(filepath.Join(w.Src, "main.go"), root).Language.BuildEnv, " ")
		if isInModule := !strings.Contains(env, "GO111MODULE=off"); isInModule != want {
			t.Errorf("below %s, the file is in a module: %t", root, isInModule)
		}
	}
}

func TestAFileIsBuiltWithItsProjectOnlyIfItIsAmongTheProjectsSources(t *testing.T) {
	l := lang.Named("Rust")
	for _, test := range []struct {
		file, manifest string
		isHome, want   bool
	}{
		{"src/main.rs", "Cargo.toml", false, true},
		{"try/main.rs", "Cargo.toml", false, false},
		{"src/main.rs", "notes.txt", false, false},
		{"src/main.rs", "Cargo.toml", true, false},
	} {
		w := copyOf(t, texts{test.manifest: "[package]", test.file: "fn main() {}"})
		if test.isHome {
			t.Setenv("HOME", w.Src)
			t.Setenv("USERPROFILE", w.Src)
		}
		if _, got := WithSiblings(filepath.Join(w.Src, test.file), l); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}

func TestACMakeProjectAboveTheSubmissionCountsOnlyForTheUsersOwnFile(t *testing.T) {
	w := copyOf(t, texts{"../CMakeLists.txt": "project(a)\n", "main.c": mainOfC})
	for root, want := range map[string]bool{"": true, w.Src: false} {
		if _, got := CMakeProject(filepath.Join(w.Src, "main.c"), root); got != want {
			t.Errorf("below %q, the file is in a project: %t", root, got)
		}
	}
}

func TestOnlyAClassHasASourceThatDeclaresIt(t *testing.T) {
	w := copyOf(t, texts{"Main.java": "class Main { public static void main(String[] a) {} }"})
	for product, want := range map[string]string{"Main": "Main.java", "": "", "bin/Main": "", "out/a.Main": ""} {
		if got := recipeIn("Java", "Main.java").SourceOfClass(w, product); got != want {
			t.Errorf("%q: got %q, want %q", product, got, want)
		}
	}
}

func TestAPackageInTheHomeFolderAppliesOnlyToAScriptThatLoadsOthers(t *testing.T) {
	for _, test := range []struct {
		situation, source string
		isHome, want      bool
	}{
		{"a project's script", "a", false, true},
		{"a script in the home folder", "a", true, false},
		{"it loads another", "import './log.js'", true, true},
	} {
		own := copyOf(t, texts{"package.json": `{"type": "module"}`, "main.js": test.source, "log.js": "a"}).Src
		if test.isHome {
			t.Setenv("HOME", own)
			t.Setenv("USERPROFILE", own)
		}
		w := copyOf(t, texts{"main.js": test.source})
		_, _, err := WithReferences(&w, recipeIn("JavaScript", "main.js"), "", filepath.Join(own, "main.js"), nil)
		if err != nil || fileinfo.IsFile(filepath.Join(w.Src, "package.json")) != test.want {
			t.Errorf("%s: package.json is copied: %t (%v)", test.situation, !test.want, err)
		}
	}
}

func TestTheCopyOfAFileKeepsTheLayoutOfWhatItLoadsFromAbove(t *testing.T) {
	own, w := copyOf(t, texts{"hw/main.js": "require('../log.js')", "log.js": "a"}).Src, copyOf(t, texts{"main.js": ""})
	_, _, err := WithReferences(&w, recipeIn("JavaScript", "main.js"), "", filepath.Join(own, "hw", "main.js"), nil)
	if got := fileinfo.Relative(w.Src, w.ProgramDir); err != nil || got != "hw" {
		t.Errorf("the program is in %q (%v), want hw", got, err)
	}
}

func TestTheTypeScriptOfAPackageIsTheOtherVersionOnlyOfItsJavaScript(t *testing.T) {
	w := copyOf(t, texts{"dist/isr.js": "a", "src/isr.ts": "a", "isr.py": "a", "isr": "a"})
	source := Recipe{Language: lang.TypeScript(), Sources: []string{"src/isr.ts"}}
	for _, test := range []struct{ language, main, want string }{
		{"JavaScript", "dist/isr.js", "src/isr.ts"}, {"TypeScript", "src/isr.ts", ""}, {"Python", "isr.py", ""},
	} {
		r := recipeIn(test.language, test.main)
		r.TypeScriptRecipe = &source
		if got, _ := r.OtherScript(w); got != test.want {
			t.Errorf("%s: got %q, want %q", test.main, got, test.want)
		}
	}
	if got, _ := recipeIn("JavaScript", "dist/isr.js").OtherScript(w); got != "" {
		t.Errorf("without a package, got %q", got)
	}
}
