//go:build unix

package build

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

type byFlags = map[string]string

// inventedRecipe returns a program in a language whose flags say what they are for.
func inventedRecipe() recipe.Recipe {
	modules := lang.Feature{
		Symptom: regexp.MustCompile("import"),
		Flags:   func(string, map[string]installed.Tool) []string { return []string{"modules1", "modules2"} },
	}
	standards := lang.Standards{
		Defaults: []string{"usual", "newer", "newest"}, Newest: "newest", NewestLenient: "newest-lenient",
		Lenient: []string{"lenient"}, Features: []lang.Feature{modules},
		ScriptFlags: "script", HostedFlags: []string{"hosted"}, HostedStandardName: "Hosted",
	}
	return recipe.Recipe{
		Language: lang.Language{Build: "{cc} {standard}", Standards: standards}, Sources: []string{"a.c"},
	}
}

func TestWhichStandardsAreTriedAndWhoseErrorIsReported(t *testing.T) {
	const (
		imports = "a.c:9:1: error: import\n"
		unknown = "gcc: error: unrecognized command-line option\n"
		all     = "usual newer newest lenient"
	)
	rejecting := func(usual, newer, newest string) byFlags {
		return byFlags{"usual": usual, "newer": newer, "newest": newest, "lenient": unknown, "newest-lenient": unknown}
	}
	for _, test := range []struct {
		name        string
		replies     byFlags
		tried, want string
	}{
		{"a right program", nil, "usual", accepted},
		{"a build that is too slow", byFlags{"usual": tooSlow}, "usual", tooSlow},
		{"a newer standard", byFlags{"usual": errorA}, "usual newer", accepted},
		{"a typo", rejecting(errorA, errorA, errorA), all, errorA},
		{"a typo and a new feature", rejecting(errorA+errorB, errorB, errorB), all, errorB},
		{"a newer standard has other errors", rejecting(errorA+errorB, errorC, errorA+errorB), all, errorA + errorB},
		{
			"only the newest standard gets to the typo", rejecting(errorA+errorB, errorA+errorB, errorC),
			"usual newer newest newest-lenient lenient", errorC,
		},
		{"it has as many errors", rejecting(errorA, errorA, errorC), all, errorA},
		{
			"it has the same first error", rejecting(errorA+errorB+errorC, errorC+errorD+errorD, errorA+errorD),
			all, errorA + errorB + errorC,
		},
		{"a feature", byFlags{"usual": imports}, "usual modules1", accepted},
		{
			"a feature and a typo", byFlags{"usual": imports, "modules1": errorA + errorB, "modules2": errorB},
			"usual modules1 modules2", errorB,
		},
		{
			"later flags of a feature add errors", byFlags{"usual": imports, "modules1": errorA, "modules2": errorB},
			"usual modules1 modules2", errorA,
		},
		{
			"the compiler lacks the feature", byFlags{"usual": imports, "modules1": unknown, "modules2": unknown},
			"usual modules1 modules2 newer", accepted,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := replies(test.replies)
			_, err := c.builder().compileLeniently(t.Context(), copyWith(t, nil), inventedRecipe(), nil, new(Result))
			if tried := strings.Join(c.tried, " "); tried != test.tried || outputOf(err) != test.want {
				t.Errorf("tried %q, and reported %q; want %q and %q", tried, outputOf(err), test.tried, test.want)
			}
		})
	}
}

func TestWhatAProjectStatesIsTriedFirstAndThenAllElse(t *testing.T) {
	const unknown = "gcc: error: unrecognized command-line option\n"
	for _, test := range []struct {
		name, standard string
		hasFeature     bool
		replies        byFlags
		tried          string
	}{
		{"the stated standard builds", "newer", false, nil, "newer"},
		{"it does not", "newer", false, byFlags{"newer": errorA, "usual": errorA}, "newer usual newest"},
		{"the stated feature builds", "", true, nil, "modules1"},
		{"it is unknown", "", true, byFlags{"modules1": unknown, "modules2": unknown}, "modules1 modules2 usual"},
	} {
		r, c := inventedRecipe(), replies(test.replies)
		r.Language.Standards.Stated = test.standard
		r.Language.Standards.Features[0].IsStated = test.hasFeature
		_, err := c.builder().compileLeniently(t.Context(), copyWith(t, nil), r, nil, new(Result))
		if tried := strings.Join(c.tried, " "); tried != test.tried || err != nil {
			t.Errorf("%s: tried %q (%v), want %q", test.name, tried, err, test.tried)
		}
	}
}

func TestAFileWithACapitalCGetsNoLenientBuild(t *testing.T) {
	for name, want := range map[string]string{"a.c": accepted, "a.C": errorA} {
		r, c := inventedRecipe(), replies(byFlags{"usual": errorA, "newer": errorA, "newest": errorA})
		r.Sources = []string{name}
		_, err := c.builder().compileLeniently(t.Context(), copyWith(t, nil), r, nil, new(Result))
		if outputOf(err) != want {
			t.Errorf("%s: got %q after %q, want %q", name, outputOf(err), c.tried, want)
		}
	}
}

func TestTheErrorOfAStandardThatTheCompilerLacksIsNotReported(t *testing.T) {
	w := copyWith(t, map[string]string{"cc": "#!/bin/sh\n[ \"$1\" != usual ]\n"})
	tools := map[string]installed.Tool{"cc": {Path: filepath.Join(w.Src, "cc")}}
	r := inventedRecipe()
	r.Language.Standards.StandardProbeArgs = "-"
	c := replies(byFlags{"usual": errorA, "newer": errorB, "newest": errorB})
	if _, err := c.builder().compileInAnyStandard(t.Context(), w, r, tools, new(Result)); outputOf(err) != errorB {
		t.Errorf("reported %q, want %q", outputOf(err), errorB)
	}
}

func TestAProgramOfTheCourseNeedsOneOfItsTwoStandards(t *testing.T) {
	for _, test := range []struct {
		name              string
		replies           byFlags
		tried, want, risk string
	}{
		{"a right program", nil, "script", accepted, ""},
		{"a build that is too slow", byFlags{"script": tooSlow}, "script", tooSlow, ""},
		{"a harmless warning", byFlags{"script": warning}, "script hosted", accepted, ""},
		{
			"only the old one", byFlags{"script": warning, "hosted": errorA}, "script hosted", accepted,
			"hosted-standard",
		},
		{"only the new one", byFlags{"script": errorA}, "script hosted", accepted, "script-standard"},
		{"neither", byFlags{"script": errorA, "hosted": errorB}, "script hosted", errorB, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := inventedRecipe()
			r.IsCourseEntryPoint = true
			c := replies(test.replies)
			var built Result
			_, err := c.builder().compileInAnyStandard(t.Context(), copyWith(t, nil), r, nil, &built)
			risk := ""
			for _, one := range built.Risks {
				risk += one.ID
			}
			tried := strings.Join(c.tried, " ")
			if tried != test.tried || outputOf(err) != test.want || risk != test.risk {
				t.Errorf("tried %q, and reported %q and the risk %q", tried, outputOf(err), risk)
			}
		})
	}
}

func TestALanguageWithoutAHostedStandardIsBuiltAsUsualInTheCourse(t *testing.T) {
	r := inventedRecipe()
	r.IsCourseEntryPoint = true
	r.Language.Standards.HostedFlags = nil
	c := replies(byFlags{"script": errorA})
	if _, err := c.builder().compileInAnyStandard(t.Context(), copyWith(t, nil), r, nil, new(Result)); err != nil {
		t.Errorf("got %v after the builds %q", err, c.tried)
	}
}

func TestABackportGoesWithEveryStandardIfTheCompilerKnowsIt(t *testing.T) {
	for compiler, want := range map[string]string{"true": "newer -backport", "false": "newer"} {
		r := inventedRecipe()
		r.Language.Standards.Backport, r.Language.Standards.StandardProbeArgs = "-backport", "-"
		r.Language.Needs = []installed.Need{{Role: "cc", Candidates: []string{compiler}}}
		b := replies(byFlags{"usual": errorA, "usual -backport": errorA}).builder()
		b.Finder = installed.NewFinder("/usr/bin:/bin")
		w, err := workspace.New(t.TempDir(), t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		built, err := b.Build(t.Context(), w, r, "a.c")
		if err != nil || built.Recipe.Standard != want {
			t.Errorf("got %q (%v), want %q", built.Recipe.Standard, err, want)
		}
	}
}
