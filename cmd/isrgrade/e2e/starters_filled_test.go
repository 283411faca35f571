package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases/tracks"
)

// draft is a starter with some stages implemented, in any order, and perhaps with a mistake in
// one of them. Without stage 6, the HW is the minimum at the last FETCH.
type draft struct {
	written string // numbers of stages; a starter comes with the first
	mistake injectedMistake
}

var finished = draft{written: "1234567"}

// injectedMistake is a mistake, expressed as an edit that works in every language.
type injectedMistake struct {
	id                   string
	needs, showsWith     string // numbers of stages
	pattern, replacement string
}

func injectedMistakes() []injectedMistake {
	return []injectedMistake{
		{},
		{"append-sets-leo", "1", "1", `\+= count`, "= count"},
		{"offset-is-last-held", "2", "2", `leo = offset`, "$0 + 1"},
		{"shrink-at-limit", "3", "3", `(ime) > `, "$1 >= "},
		{"second-branch-now", "34", "34", `(?i)= \S+last_?fetch_?time`, "= now"},
		{"rejoin-above-hw", "5", "235", `offset >= (\S*hw)`, "offset > $1"},
		{"min-isr-strict", "7", "7", `(?i)>= (\S*min_?isr)`, "> $1"},
	}
}

// allDrafts returns every subset of the stages, right and with each mistake that it has the code for.
func allDrafts() []draft {
	subsets := []string{"1"}
	for _, stage := range finished.written[1:] {
		for _, earlier := range subsets {
			subsets = append(subsets, earlier+string(stage))
		}
	}
	var all []draft
	for _, mistake := range injectedMistakes() {
		for _, written := range subsets {
			if one := (draft{written, mistake}); one.has(mistake.needs) {
				all = append(all, one)
			}
		}
	}
	return all
}

func (d draft) has(stages string) bool {
	return !strings.ContainsFunc(stages, func(stage rune) bool { return !strings.ContainsRune(d.written, stage) })
}

// placement puts a rule of testdata/rules before a comment that every starter has.
type placement struct{ stages, rule, before string }

func (d draft) placements() []placement {
	const inAppend, inFetch, inStatus = "Can the high watermark move here", "1. The caught-up rule", "First the periodic check"
	hw := "HW assigned"
	if d.has("6") {
		hw = "HW raised"
	}
	return []placement{
		{"26", "smallest", inAppend}, {"26", hw, inAppend},
		{"1", "follower", inFetch}, {"3", "first branch", inFetch}, {"34", "second branch", inFetch},
		{"2", "LEO", inFetch}, {"5", "join", inFetch}, {"2", "smallest", inFetch}, {"2", hw, inFetch},
		{"3", "check", inStatus}, {"26", "smallest", inStatus}, {"26", hw, inStatus}, {"7", "members", inStatus},
	}
}

// save writes the draft in the given language and returns its path.
func (d draft) save(t *testing.T, language string) string {
	t.Helper()
	file := savedStarter(t, tracks.Default, language)
	starter, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return writeFile(t, filepath.Dir(file), filepath.Base(file), d.fill(t, language, string(starter), `"OK"`, `"NOT_ENOUGH_REPLICAS"`))
}

// fill writes the draft's rules into a starter. accepted and refused are the string literals for writes.
func (d draft) fill(t *testing.T, language, starter, accepted, refused string) string {
	t.Helper()
	rules := rulesIn(t, language)
	text := regexp.MustCompile(`/\*(\w+)\*/`).ReplaceAllString(starter, "$1") // C++'s unused parameters
	for _, one := range d.placements() {
		if d.has(one.stages) {
			indented := "${1}" + strings.ReplaceAll(rules[one.rule], "\n", "\n${1}")
			text = mustReplace(t, text, `(?m)^([ \t]*)\S+ `+regexp.QuoteMeta(one.before), indented+"\n$0")
		}
	}
	if d.has("7") {
		writes := strings.NewReplacer(`"OK"`, accepted, `"NOT_ENOUGH_REPLICAS"`, refused).Replace(rules["writes"])
		text = mustReplace(t, text, regexp.QuoteMeta(accepted), writes)
	}
	text = mustReplace(t, text, d.mistake.pattern, d.mistake.replacement)
	if language == "javascript" {
		text = strings.ReplaceAll(text, "offset + 1", "offset + 1n")
	}
	return text
}

func mustReplace(t *testing.T, text, pattern, replacement string) string {
	t.Helper()
	place := regexp.MustCompile(pattern)
	if !place.MatchString(text) {
		t.Fatalf("no %s in\n%s", pattern, text)
	}
	return place.ReplaceAllString(text, replacement)
}

// rulesIn returns the code of each rule by its name. Not every language needs "follower" and "members".
func rulesIn(t *testing.T, language string) map[string]string {
	t.Helper()
	archive, err := txtar.ParseFile(filepath.Join("testdata", "rules", language+".txtar"))
	if err != nil {
		t.Fatal(err)
	}
	rules := map[string]string{}
	for _, file := range archive.Files {
		rules[file.Name] = strings.TrimSpace(string(file.Data))
	}
	return rules
}
