package reference

import (
	"errors"
	"testing"
)

func modelOfTwo() *Model {
	return &Model{Catalogue: []Metadata{{ID: "one-way", Replaces: "A"}, {ID: "three-ways", Replaces: "B"}}, Ways: []int{1, 3}}
}

func TestAWayOfAMistakeIsNamedByItsNumberBehindASlash(t *testing.T) {
	for name, want := range map[string]Mutation{
		"one-way": {0, 0}, "one-way/0": {0, 0}, "three-ways": {1, 0}, "three-ways/2": {1, 2},
	} {
		made, err := modelOfTwo().ParseMutations(name)
		if err != nil || len(made) != 1 || made[0] != want {
			t.Errorf("%s: got %v, %v; want %v", name, made, err, want)
		}
	}
	if got := NameOf("three-ways", 2) + " " + NameOf("three-ways", 0); got != "three-ways/2 three-ways" {
		t.Errorf("the names are %s", got)
	}
}

func TestAWayThatIsNotKnownIsAnErrorThatNamesThoseThatAre(t *testing.T) {
	for name, want := range map[string]string{
		"one-way/1":    `mistake one-way has no variant "1"; use one-way without a number`,
		"three-ways/3": `mistake three-ways has no variant "3"; choose one of three-ways, three-ways/1, three-ways/2`,
		"three-ways/":  `mistake three-ways has no variant ""; choose one of three-ways, three-ways/1, three-ways/2`,
	} {
		_, err := modelOfTwo().ParseMutations(name)
		if way := (UnknownVariantError{}); !errors.As(err, &way) || err.Error() != want {
			t.Errorf("%s: got %v, want %s", name, err, want)
		}
	}
}
