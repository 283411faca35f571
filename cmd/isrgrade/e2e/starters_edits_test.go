package e2e

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/grader/result"
	"isrgrade/grader/typicaledits"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner/source/sourceedit"
)

// A repair that differs from the starter must also pass the cases. That is tested in `make eval`, since it needs many builds.
func TestIntegrationEachKindOfEditRepairsACompletedStarter(t *testing.T) {
	tier.IntegrationAndEval(t)
	t.Parallel()
	syntaxes := map[string]*sourceedit.Syntax{
		"c": sourceedit.C(), "c++": sourceedit.CXX(), "go": sourceedit.Go(), "java": sourceedit.Java(), "javascript": sourceedit.JavaScript(), "rust": sourceedit.Rust(),
	}
	for language, syntax := range syntaxes {
		syntaxes[language] = typicaledits.AddTo(*syntax)
	}
	archive, err := txtar.ParseFile("testdata/edits.txtar")
	if err != nil {
		t.Fatal(err)
	}
	hasRepaired := map[string]bool{}
	for _, group := range archive.Files {
		for language := range strings.FieldsSeq(group.Name) {
			file := finished.save(t, language)
			needTools(t, file)
			for row := range strings.Lines(string(group.Data)) {
				for _, rule := range repairingRules(t, syntaxes[language], file, strings.Split(strings.TrimSuffix(row, "\n"), " ==> ")) {
					hasRepaired[fmt.Sprint(rule)] = true
				}
			}
		}
	}
	for language, syntax := range syntaxes {
		for _, rule := range syntax.AllRules() {
			if !hasRepaired[fmt.Sprint(rule)] {
				t.Errorf("%s: no fault is repaired by %v", language, rule)
				hasRepaired[fmt.Sprint(rule)] = true
			}
		}
	}
}

// repairingRules plants the fault of a row of edits.txtar in a right program, and returns the rules that repair it.
func repairingRules(t *testing.T, syntax *sourceedit.Syntax, file string, row []string) (rules []sourceedit.Rule) {
	data, err := os.ReadFile(file)
	right, pattern := regexp.MustCompile(`(?s)//[^\n]*|/\*.*?\*/`).ReplaceAllString(string(data), ""), regexp.MustCompile(row[0])
	match := pattern.FindStringSubmatchIndex(right)
	if err != nil || match == nil {
		t.Errorf("%s has no match for %q: %v", filepath.Base(file), row[0], err)
		return nil
	}
	expand := func(template string) string {
		return string(pattern.ExpandString(nil, strings.ReplaceAll(template, `\n`, "\n"), right, match))
	}
	squeeze := func(text string) string { return strings.Join(strings.Fields(text), "") }
	wrong, want := right[:match[0]]+expand(row[1])+right[match[1]:], squeeze(right)
	if len(row) > 2 {
		want = squeeze(expand(row[2]))
	}
	parsed, repaired := syntax.Parse(wrong), ""
	for _, rule := range syntax.AllRules() {
		for edit := range parsed.Edits(t.Context(), rule) {
			if edit.To < match[0] || edit.From > match[0]+len(expand(row[1]))+1 {
				continue
			}
			if text := wrong[:edit.From] + edit.Text + wrong[edit.To:]; strings.Count(squeeze(text), want) > strings.Count(squeeze(wrong), want) {
				rules, repaired = append(rules, rule), cmp.Or(repaired, text)
			}
		}
	}
	if rules == nil {
		t.Errorf("%s: no edit repairs %q", filepath.Base(file), row)
	} else if len(row) > 2 && tier.Large() {
		if graded, _ := checkJSON(t, writeFile(t, t.TempDir(), filepath.Base(file), repaired)); graded.Verdict != result.Accepted {
			t.Errorf("%s: the repair of %q gets %s", filepath.Base(file), row, graded.Verdict)
		}
	}
	return rules
}
