package config

import (
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader"
	"isrgrade/internal/lists"
)

func TestOnlyTheKeyOfHiddenCasesMayNameAFolderForSecrets(t *testing.T) {
	isVisible := map[string]bool{"suites.cases": true, "suites.extra": true, "suites.hidden.dir": false}
	for name, isForSecrets := range map[string]bool{
		"secret": true, "course/Hidden": true, "course/hidden/": true, "hidden/cases": false, "secrets-of-isr": false,
	} {
		for _, key := range lists.Filter(Keys(), func(key Key) bool { return key.Folder != "" }) {
			want, isKnown := isVisible[key.Name]
			if !isKnown {
				t.Fatalf("the test does not say whether students get the cases of %s", key.Name)
			}
			c := new(Config)
			*c.Field(key).(*string) = filepath.FromSlash(name)
			if err := c.CheckSecrecy(nil); (err != nil) != (want && isForSecrets) {
				t.Errorf("%s: %s: got the error %v", key.Name, name, err)
			}
		}
	}
}

func TestTheNamesOfVisibleCasesMustNotShowTheHiddenSeed(t *testing.T) {
	track, _ := FindTrack("")
	builtIn, err := track.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name                string
		isHidden, isRefused bool
	}{
		{"random/seed-123-4", false, true},
		{"random/seed-1234-4", false, false},
		{"hidden/seed-123-4", true, false},
	} {
		c := new(Config)
		c.Suites.Hidden.Seed = new(uint64(123))
		part := grader.Part{Hidden: test.isHidden, Cases: slices.Clone(builtIn[:3])}
		part.Cases[1].Name = test.name
		if err := c.CheckSecrecy([]grader.Part{part}); (err != nil) != test.isRefused {
			t.Errorf("%+v: got the error %v", test, err)
		}
	}
}

func TestCasesOfTheHiddenSeedAreNotGeneratedAmongVisibleOnes(t *testing.T) {
	root := t.TempDir()
	for _, test := range []struct {
		output    string
		seed      uint64
		isRefused bool
	}{
		{"cases", 123, true},
		{"extra/new", 123, true},
		{"private", 123, false},
		{"cases-2", 123, false},
		{"cases", 124, false},
	} {
		c := new(Config)
		c.Suites.Cases = filepath.Join(root, "cases")
		c.Suites.Extra = filepath.Join(root, "extra")
		c.Suites.Hidden.Dir = filepath.Join(root, "private")
		if err := c.CheckGenerated(test.seed, filepath.Join(root, test.output)); err != nil {
			t.Errorf("%+v, without a hidden seed: %v", test, err)
		}
		c.Suites.Hidden.Seed = new(uint64(123))
		if err := c.CheckGenerated(test.seed, filepath.Join(root, test.output)); (err != nil) != test.isRefused {
			t.Errorf("%+v: got the error %v", test, err)
		}
	}
}
