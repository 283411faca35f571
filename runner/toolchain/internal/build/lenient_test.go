//go:build unix

package build

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
)

// recipesOf returns the recipes of a program in a language: as a single file, and with a Makefile.
func recipesOf(name string) []recipe.Recipe {
	l := lang.Named(name)
	l.Build = "{cc} {standard}"
	l.Standards.StandardProbeArgs = ""
	return []recipe.Recipe{
		{Language: l, Sources: []string{"main" + l.Extensions[0]}},
		{Language: lang.Language{Name: recipe.MakefileName, Build: "make"}, MakeLanguages: []string{name}},
	}
}

func TestEveryLenientAndStrictBuildIsTriedWithAndWithoutAMakefile(t *testing.T) {
	for _, name := range []string{"C", "C++"} {
		s := lang.Named(name).Standards
		for _, needed := range slices.Concat(s.Lenient, s.Strict) {
			for _, r := range recipesOf(name) {
				c := &fakeCompiler{reply: func(flags string) string {
					if flags == needed {
						return accepted
					}
					return errorA
				}}
				r.Language.Standards.Newest = "" // the compiler's first error is reported
				var built Result
				_, err := c.builder().compileLeniently(t.Context(), copyWith(t, map[string]string{"a.c": ""}), r, nil,
					&built)
				if err != nil || string(built.Rejection) != errorA {
					t.Errorf("%s that needs %s: got %v, after the rejection %q", r.Language.Name, needed, err,
						built.Rejection)
				}
			}
		}
	}
}

func TestOnlyALenientBuildForgivesAnError(t *testing.T) {
	s := lang.Named("C").Standards
	for _, r := range recipesOf("C") {
		c := &fakeCompiler{reply: func(flags string) string {
			switch {
			case slices.Contains(s.Strict, flags):
				return errorC
			case slices.Contains(s.Lenient, flags):
				return errorB
			}
			return errorA + errorB
		}}
		_, err := c.builder().compileLeniently(t.Context(), copyWith(t, map[string]string{"a.c": ""}), r, nil,
			new(Result))
		if got := outputOf(err); got != errorB {
			t.Errorf("%s: reported %q, want %q", r.Language.Name, got, errorB)
		}
	}
}

func TestEachBuildWithAMakefileStartsFromTheSubmittedFiles(t *testing.T) {
	w := copyWith(t, map[string]string{"a.c": ""})
	c := &fakeCompiler{reply: func(flags string) string {
		if err := os.Mkdir(filepath.Join(w.Src, "objects"), 0o755); err != nil {
			t.Errorf("the build with %q: %v", flags, err)
		}
		return errorA
	}}
	_, err := c.builder().compileLeniently(t.Context(), w, recipesOf("C")[1], nil, new(Result))
	if outputOf(err) != errorA || len(c.tried) < 3 {
		t.Errorf("got %v after the builds %q", err, c.tried)
	}
}

func TestAScriptIsCheckedFromHigherFoldersOnlyIfItsModulesDependOnThat(t *testing.T) {
	for _, test := range []struct {
		name                         string
		checkLoads, loadsFromWorkDir bool
		level                        int
		want                         []int
	}{
		{"Perl", true, true, 0, []int{1, 2}},
		{"the folder is known", true, true, 1, nil},
		{"the check loads no module", false, true, 0, nil},
		{"modules are found beside the script", true, false, 0, nil},
	} {
		w := copyWith(t, nil)
		w.ProgramDir = filepath.Join(w.Src, "src", "bin")
		r := recipe.Recipe{Language: lang.Named("Perl"), StartLevel: test.level, MakeLanguages: []string{"C"}}
		r.Language.BuildLoadsModules = test.checkLoads
		r.Language.References.LoadsFromWorkDir = test.loadsFromWorkDir
		var got []int
		for way := range lenientBuilds(w, r, nil, new(CompileError)) {
			got = append(got, way.StartLevel)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: tried the levels %v, want %v", test.name, got, test.want)
		}
	}
}

func TestTheErrorsOfAnotherFormCountUnlessItIsAGoModuleWithoutItsWorkspace(t *testing.T) {
	const typo = "./a.go:3:1: undefined: x\n"
	for _, test := range []struct {
		language, usual string
		count           bool
	}{
		{"Go", typo, false},
		{"Go", "go: errors parsing go.work\n", true},
		{"C#", errorA, true},
	} {
		l := lang.Language{Name: test.language, LenientForm: func(l lang.Language) lang.Language { return l }}
		var got []bool
		usual := &CompileError{Output: []byte(test.usual)}
		for way := range lenientBuilds(copyWith(t, nil), recipe.Recipe{Language: l}, nil, usual) {
			got = append(got, !way.isStrict)
		}
		if !slices.Equal(got, []bool{test.count}) {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestAGoProjectIsTriedWithTheInstalledVersion(t *testing.T) {
	const newer, installedLine = "go 1.99\n", "go 1.27\n"
	tools := map[string]installed.Tool{"go": {ProbeOutput: "/usr/lib/go\ngo1.27.1\n"}}
	for _, test := range []struct {
		name    string
		files   map[string]string
		changed []string
	}{
		{"a module", map[string]string{"app/go.mod": newer}, []string{"app/go.mod"}},
		{"the right version", map[string]string{"app/go.mod": installedLine}, nil},
		{"no module", map[string]string{"app/main.go": ""}, nil},
		{
			"a workspace",
			map[string]string{"go.work": newer + "use ./app\n", "app/go.mod": newer, "lib/go.mod": newer,
				"notes": newer},
			[]string{"go.work", "app/go.mod", "lib/go.mod"},
		},
	} {
		w := copyWith(t, test.files)
		w.ProgramDir = filepath.Join(w.Src, "app")
		builds := 0
		for _, err := range lenientBuilds(w, recipe.Recipe{}, tools, new(CompileError)) {
			if builds++; err != nil {
				t.Errorf("%s: %v", test.name, err)
			}
		}
		if builds != min(1, len(test.changed)) {
			t.Errorf("%s: %d further builds", test.name, builds)
		}
		for name, want := range test.files {
			if slices.Contains(test.changed, name) {
				want = installedLine + want[len(newer):]
			}
			if got, _ := os.ReadFile(filepath.Join(w.Src, name)); string(got) != want {
				t.Errorf("%s: %s has %q, want %q", test.name, name, got, want)
			}
		}
	}
}

func TestAGoModThatABuildHasReplacedByALinkIsLeftAlone(t *testing.T) {
	w := copyWith(t, map[string]string{"other": "go 1.99\n"})
	if err := os.Symlink("other", filepath.Join(w.Src, "go.mod")); err != nil {
		t.Fatal(err)
	}
	if changed, err := useInstalledGo(w, installed.Tool{ProbeOutput: "go1.27"}); changed || err != nil {
		t.Errorf("got %v, %v", changed, err)
	}
}
