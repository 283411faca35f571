package main

import (
	"io/fs"
	"os"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
)

func TestAResultIsPlainDataAboutOneProgram(t *testing.T) {
	ofResult := reflect.TypeFor[result.Result]()
	for _, field := range reflect.VisibleFields(ofResult) {
		if kind := field.Type.Kind(); kind == reflect.Func || kind == reflect.Interface || kind == reflect.Chan {
			t.Errorf("Result.%s is not plain data; make it an option of the report", field.Name)
		}
	}
	for _, value := range []any{assessment.Assessment{}, assessment.Origin{}} {
		for field := range reflect.TypeOf(value).Fields() {
			if _, found := ofResult.FieldByName(field.Name); found {
				t.Errorf("Result.%s belongs to %T", field.Name, value)
			}
		}
	}
}

// homes lists the words that would suit many types, each with the packages in which a type has that name.
var homes = map[string][]string{
	// A submission is one concept, in three layers.
	"Submission": {"runner/toolchain", "grader/internal/intake", "grader/class/collect"},
	"Run":        {"grader/internal/trial"},
	"Class":      nil,
	"Student":    {"grader/class/record/students"},
	"Person":     {"grader/class/record/students"},
	"Decision":   {"grader/class/record/decision"},
	"Assessment": {"grader/class/record/assessment"},
}

func TestAWordNamesOneConcept(t *testing.T) {
	declaration := regexp.MustCompile(`(?m)^type (\w+) `)
	module := os.DirFS("../..")
	for _, layer := range []string{"cases", "runner", "grader"} {
		err := fs.WalkDir(module, layer, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(file, ".go") || strings.Contains(file, "testdata") {
				return err
			}
			text, err := fs.ReadFile(module, file)
			for _, match := range declaration.FindAllStringSubmatch(string(text), -1) {
				if home, isListed := homes[match[1]]; isListed && !slices.Contains(home, path.Dir(file)) {
					t.Errorf("%s declares the type %s; give it a name that says what it is", file, match[1])
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
