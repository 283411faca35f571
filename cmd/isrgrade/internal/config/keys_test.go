package config

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/yamlfile"
)

func TestEachFieldHasOneKey(t *testing.T) {
	var check func(all reflect.Type, prefix string)
	check = func(all reflect.Type, prefix string) {
		for field := range all.Fields() {
			name := prefix + yamlName(field)
			switch {
			case !field.IsExported() || yamlName(field) == "-" || slices.ContainsFunc(Keys(), func(key Key) bool { return key.Name == name }):
			case field.Type == reflect.TypeFor[retiredKey]():
			case field.Type.Kind() == reflect.Struct:
				check(field.Type, name+".")
			default:
				t.Errorf("Keys lacks %s", name)
			}
		}
	}
	check(reflect.TypeFor[Config](), "")
}

func TestPublicConfigHasExactlyThePublicKeys(t *testing.T) {
	for _, key := range Keys() {
		text := "null"
		for _, name := range slices.Backward(strings.Split(key.Name, ".")) {
			text = "{" + name + ": " + text + "}"
		}
		file, _ := yamlfile.New(PublicName, []byte(text), "")
		if err := file.Decode(new(publicConfig)); (err == nil) != key.Has(Public) {
			t.Errorf("%s: got %v, but Has(Public) is %t", text, err, key.Has(Public))
		}
	}
}

func TestDifferentKeysNamesEachSettingThatAffectsGrades(t *testing.T) {
	defaults, _ := load(yamlfile.File{Name: "empty.yaml"}, "")
	for want, texts := range map[string][]string{
		"output-penalty": {"output-penalty: 100"},
		"track":          {"track: kafka"}, "dialect": {"dialect: course"},
		"weights": {"weights: {hidden: 1}"}, "strict, output-penalty": {"strict: true"},
		"suites.cases":          {"suites: {cases: a}", "suites: {cases: a, edition: 2}"},
		"suites.extra":          {"suites: {extra: a}"},
		"weights, suites.extra": {"suites: {extra: a}\nweights: {own: 5}"},
		"suites.random":         {"suites: {random: {count: 1}}", "suites: {random: {seed: 2}}"},
		"suites.hidden": {
			"suites: {hidden: {dir: a}}", "suites: {hidden: {seed: 0}}", "suites: {hidden: {count: 1}}",
			"suites: {hidden: {vary: true}}",
		},
		"limits": {
			"limits: {wall: 1s}", "limits: {cpu: 1s}", "limits: {memory: 9MiB}", "limits: {stdout: 9MiB}", "limits: {stderr: 9MiB}", "limits: {scratch: 9MiB}", "limits: {processes: 9}",
		},
		"": {
			"dialect: handout", "show: none", "jobs: 1", "title: Spring", "suites: {edition: 1}",
			"output-penalty: 10", "moodle: https://moodle.example.edu/mod/assign/view.php?id=42",
			"overrides: {ada: {points: 1}}",
		},
	} {
		for _, text := range texts {
			file, _ := yamlfile.New("grading.yaml", []byte(text), "")
			cfg, err := load(file, "")
			if got := KeyNames(DifferentKeys(defaults, cfg, AffectsGrades)); err != nil || got != want {
				t.Errorf("%s: got %q and %v, want %q", text, got, err, want)
			}
		}
	}
}

func TestOnlyTheFoldersThatAreSetHaveCases(t *testing.T) {
	var got []string
	for key := range parsed(t, "suites: {extra: more}").CaseFolders() {
		got = append(got, key.Name)
	}
	if !slices.Equal(got, []string{"suites.extra"}) {
		t.Errorf("got %q", got)
	}
}
