package gradesheet

import "testing"

func TestHowANameOnASubmissionComparesWithThatInAList(t *testing.T) {
	for _, test := range []struct {
		given, listed string
		want          similarity
		mayBe         bool
	}{
		{"Zoë O'Neil", "Zoe Oneil", nameEqual, true},
		{"Zoë O'Neil", "Zoe May Oneil", nameExtends, true},
		{"Team 1", "Team 2", nameDiffers, true},
		{"annaann", "Ann Anna", nameEqual, true},
		{"annaann", "Anna May Ann", nameExtends, true},
		{"Zoe Müller", "Zoe May Muller", nameExtends, true},
		{"Ada King Lovelace", "Ada Lovelace", nameExtends, true},
		{"lovelaceada", "Ada King Lovelace", nameExtends, true},
		{"Love Lace Ada", "Ada King Lovelace", nameDiffers, true},
		{"lovelaceadaking", "Ada Lovelace", nameUndecided, true},
		{"Adam Lovelace", "Ada Lovelace", nameDiffers, true},
		{"lovelaceadam", "Lovelace Ada King", nameDiffers, false},
		{"Lovelace Ada King", "Ada", nameUndecided, true},
		{"lovelaceada", "Ada", nameUndecided, true},
		{"adalovelace", "Ada", nameUndecided, true},
		{"Adam Smith", "Ada", nameDiffers, false},
		{"canadasmith", "Ada", nameDiffers, false},
		{"adalovelacesmith", "Ada Love Lace", nameDiffers, false},
		{"Li Wang", "Li Chen", nameDiffers, false},
		{"", "Ada Lovelace", nameUndecided, false},
		{"Ada Lovelace", "", nameUndecided, false},
	} {
		given, listed := parseName(test.given), parseName(test.listed)
		if got := given.compare(listed); got != test.want || given.mayBe(listed) != test.mayBe {
			t.Errorf("%+v: got %d and %t", test, got, given.mayBe(listed))
		}
	}
}

func TestWhichNamesInAFileAndAListAreOfTheSameGroup(t *testing.T) {
	for names, want := range map[[2]string]bool{
		{"team_1", "Team 1"}: true, {"Ramp; 1", "Ramp; 1"}: true, {"R amp; D", "R & D"}: true,
		{"Team 1.1", "Team 11"}: false, {"?", ""}: false, {"/", ""}: false,
	} {
		if sameGroup(names[0], names[1]) != want {
			t.Errorf("%q are the same: %t", names, !want)
		}
	}
}
