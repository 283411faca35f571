package yamlfile

import (
	"strings"
	"testing"
	"unicode"

	"pgregory.net/rapid"
)

type sample struct {
	Title string                    `yaml:"title"`
	Jobs  int                       `yaml:"jobs"`
	Table map[string]map[string]int `yaml:"table"`
	Late  struct {
		Deduct string `yaml:"deduct,omitempty"`
		Grace  *int   `yaml:"grace"`
		Unused int    `yaml:"-"`
	} `yaml:"late"`
	Paths []string `yaml:"paths,omitempty"`
}

func decode(text string) (got sample, err error) {
	file, err := New("g.yaml", []byte(text), "see the manual")
	if err == nil {
		err = file.Decode(&got)
	}
	return got, err
}

func TestEachSyntaxErrorGetsItsOwnAdvice(t *testing.T) {
	const noBreak = ": the line has a no-break space"
	for text, want := range map[string]string{
		"table:\n\ta: {b: 1}\n":                "g.yaml:2: the line is indented with a tab",
		"\tjobs: 1\n":                          "g.yaml:1: the line is indented with a tab",
		"jobs: 1\ntitle: a\njobs: 2\n":         `g.yaml:3: the key "jobs" is repeated, first on line 1`,
		"table:\n  a: {b: 1, b: 2}\n":          `g.yaml:2: the key "b" is repeated, first on line 2`,
		"jobs:\u00a01\n":                       "g.yaml:1" + noBreak,
		"title:\u00a0a\njobs: 1\n":             "g.yaml:1" + noBreak,
		"title: a\njobs:\u00a01\n":             "g.yaml:2" + noBreak,
		"jobs: 1\u202f\n":                      "g.yaml:1" + noBreak,
		"jobs: 1\u00a0# one\n":                 "g.yaml:1" + noBreak,
		"table:\n\u00a0\u00a0a: {b: 1}\n":      "g.yaml:2" + noBreak,
		"table:\n  a: {b: 1,\u00a0c: 2}\n":     "g.yaml:2" + noBreak,
		"table:\n  a:\u00a0{b: 1}\n":           "g.yaml:2" + noBreak,
		"```yaml\njobs: 1\n```\n":              "g.yaml:1: ``` is Markdown",
		"title: a\u00a0b: c\n":                 "double quotes",
		"title: \"a\tb\"\njobs: 1\n":           "g.yaml:1: there is a tab between the double quotes",
		"# a:\u00a0b\ntitle: a\tb\njobs: many": "g.yaml:3: jobs is \"many\"",
	} {
		if _, err := decode(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v; want %q in it", text, err, want)
		}
	}
}

func TestTheAdviceSaysWhatMayStandThere(t *testing.T) {
	for text, want := range map[string]string{
		"late: {deduct: 1, max: 4}": `there is no key "max" here; late can have only deduct, grace`,
		"late:\n  max: 4":           `there is no key "max" here; late can have only deduct, grace`,
		"lat: 4":                    `there is no key "lat" here; see the manual`,
		"late: 10%":                 "give a table, as in {KEY: VALUE}, with some of the keys deduct, grace",
		"late: [1, 2]":              "give a table, as in {KEY: VALUE}, with some of the keys deduct, grace",
		"late: {deduct: [1, 2]}":    "give a single value, and quote it if it begins with a bracket or a brace",
		"late: {grace: soon}":       "give a whole number",
		"table: {a: 5}":             "give a table, as in {KEY: VALUE}",
		"paths: /opt":               "give a list, as in [VALUE, VALUE]",
	} {
		if _, err := decode(text); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%q: got %v; want it to end with %q", text, err, want)
		}
	}
}

func TestANoBreakSpaceInTextIsKept(t *testing.T) {
	got, err := decode("title: Lab:\u00a01 # a:\u00a0b\ntable:\n  Ina\u00a0Roos: {\"\u00a0\": 1}\n")
	if err != nil || got.Title != "Lab:\u00a01" || got.Table["Ina\u00a0Roos"]["\u00a0"] != 1 {
		t.Errorf("got %+v, %v", got, err)
	}
}

func TestMarshalledTextIsPrintableAndReadsBack(t *testing.T) {
	pieces := rapid.SampledFrom(strings.Split("\x1b[2J|\u009b|\u202e|\a|\x00|\x7f|\n|\r|\t|\u00a0| |:|#|-|?|~|'|\"|\\|{|[|&|*|!|>|%|<<|.inf|null|007|a|é", "|"))
	rapid.Check(t, func(t *rapid.T) {
		title := strings.Join(rapid.SliceOfN(rapid.OneOf(pieces, rapid.StringN(1, 1, -1)), 0, 4).Draw(t, "title"), "")
		text, err := Marshal(sample{Title: title})
		if err != nil || strings.ContainsFunc(string(text), func(r rune) bool { return r != '\n' && !unicode.IsPrint(r) }) {
			t.Fatalf("printed %q, %v", text, err)
		}
		if got, err := decode(string(text)); err != nil || got.Title != title {
			t.Fatalf("%q reads back as %q, %v", text, got.Title, err)
		}
	})
}
