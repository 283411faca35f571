package lang

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"isrgrade/runner/source/sourceedit"
)

func TestEachLanguageHasItsOwnEdits(t *testing.T) {
	// Some rules are functions, which reflect.DeepEqual never finds equal.
	describe := func(s *sourceedit.Syntax) string {
		return regexp.MustCompile(`0x[0-9a-f]+`).ReplaceAllString(fmt.Sprintf("%+v", *s), "func")
	}
	for name, want := range map[string]*sourceedit.Syntax{
		"C": sourceedit.C(), "C++": sourceedit.CXX(), "Go": sourceedit.Go(),
		"Java": sourceedit.Java(), "JavaScript": sourceedit.JavaScript(), "Rust": sourceedit.Rust(),
	} {
		if describe(Named(name).Diagnostics.EditSyntax) != describe(want) {
			t.Errorf("the row of %s does not have that language's edits", name)
		}
	}
}

func TestMostExampleSubmissionsAreAllowed(t *testing.T) {
	allowed, all := 0, 0
	err := filepath.WalkDir("../../../../submissions", func(file string, _ fs.DirEntry, err error) error {
		l, _ := OfFile(file)
		if err != nil || l.Diagnostics.EditSyntax == nil {
			return err
		}
		source, err := os.ReadFile(file)
		all++
		if use, found := l.Diagnostics.EditSyntax.Guard().FirstUse(map[string]string{file: string(source)}); found {
			t.Logf("%+v", use)
		} else {
			allowed++
		}
		return err
	})
	t.Logf("%d of %d are allowed", allowed, all)
	if err != nil || all == 0 || 10*allowed < 9*all {
		t.Errorf("want nine in ten; %v", err)
	}
}
