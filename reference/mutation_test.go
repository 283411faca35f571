package reference

import (
	"errors"
	"testing"
)

func twoEntryModel() *Model {
	return &Model{
		Catalogue: []Metadata{{ID: "one-way", Replaces: "A"}, {ID: "three-ways", Replaces: "B"}},
		Variants:  []int{1, 3},
	}
}

func TestParseMutationsReadsTheVariantAfterASlash(t *testing.T) {
	for name, want := range map[string]Mutation{
		"one-way": {0, 0}, "one-way/0": {0, 0}, "three-ways": {1, 0}, "three-ways/2": {1, 2},
	} {
		mutations, err := twoEntryModel().ParseMutations(name)
		if err != nil || len(mutations) != 1 || mutations[0] != want {
			t.Errorf("%s: got %v, %v; want %v", name, mutations, err, want)
		}
	}
	if got := NameOf("three-ways", 2) + " " + NameOf("three-ways", 0); got != "three-ways/2 three-ways" {
		t.Errorf("the names are %s", got)
	}
}

func TestUnknownVariantErrorListsTheKnownVariants(t *testing.T) {
	for name, want := range map[string]string{
		"one-way/1":    `mistake one-way has no variant "1"; use one-way without a number`,
		"three-ways/3": `mistake three-ways has no variant "3"; choose one of three-ways, three-ways/1, three-ways/2`,
		"three-ways/":  `mistake three-ways has no variant ""; choose one of three-ways, three-ways/1, three-ways/2`,
	} {
		_, err := twoEntryModel().ParseMutations(name)
		if variant := (UnknownVariantError{}); !errors.As(err, &variant) || err.Error() != want {
			t.Errorf("%s: got %v, want %s", name, err, want)
		}
	}
}
