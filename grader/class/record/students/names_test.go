package students

import (
	"cmp"
	"slices"
	"strings"
	"testing"
)

func TestWhichIDsComeFromTheNameOfTheSubmission(t *testing.T) {
	for _, test := range []struct {
		id, program string
		want        bool
	}{
		{"ada", "tue/ada.c", true},
		{"ada", "lab1-ada", true},
		{"ada (2)", "ada", true},
		{"501", "ash_501_17_main.c", false},
	} {
		if got := (Student{ID: test.id, Program: test.program}).HasIDFromName(); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}

func TestWhichCloneIsASecondRepository(t *testing.T) {
	clone := Version{Commit: "c0ffee"}
	for _, test := range []struct {
		name  string
		other Student
		want  int
	}{
		{"Ada accepted again", Student{Program: "lab-ada-1", Version: clone}, 1},
		{"that clone is damaged", Student{Program: "lab-ada-1", Version: Version{Unreadable: "no HEAD"}}, 1},
		{"a login that ends in a digit", Student{Program: "lab-ada1", Version: clone}, 0},
		{"a login with a number of its own", Student{Program: "lab-ben-1", Version: clone}, 0},
		{"a plain folder", Student{Program: "lab-ada-1"}, 0},
		{"the roster has the login", Student{Program: "lab-ada-1", Version: clone, Keys: []string{"ada-1"}}, 0},
	} {
		got := SecondRepositories([]Student{test.other, {ID: "ada", Program: "lab-ada", Version: clone}})
		if len(got) != test.want || len(got["ada"]) != test.want {
			t.Errorf("%s: got %v", test.name, got)
		}
	}
}

func TestWhatADownloadTellsOfAVersion(t *testing.T) {
	for v, want := range map[Version]bool{{}: false, {Upload: 7}: true, {Commit: "c0ffee"}: true} {
		if v.IsKnown() != want {
			t.Errorf("%+v is known: %t", v, !want)
		}
	}
	for programs, want := range map[[2]string]bool{{"a", "a"}: true, {"a", "b"}: false, {"", ""}: false} {
		if (Version{Program: programs[0]}).HasProgramOf(Version{Program: programs[1]}) != want {
			t.Errorf("%q are the same program: %t", programs, !want)
		}
	}
}

func TestAnAccentThatIsWrittenSeparatelyStaysInItsWord(t *testing.T) {
	if got, want := Words("Rene\u0301e Ash"), []string{"ash", "rene\u0301e"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAStudentWithoutASubmissionIsNotOfferedTwice(t *testing.T) {
	for _, test := range []struct {
		name           string
		earlier, later Student
		want           bool
	}{
		{"the later record has the id", Student{ID: "501"}, Student{ID: "7", Keys: []string{"501"}}, true},
		{"the earlier record has it", Student{ID: "501", Keys: []string{"7"}}, Student{ID: "7"}, true},
		{"both have the address", Student{ID: "501", Email: "a@x.edu"}, Student{ID: "7", Email: "a@x.edu"}, true},
		{"they share nothing", Student{ID: "501"}, Student{ID: "7"}, false},
	} {
		test.earlier.Name, test.later.Name = "Ada Ash", "Ada Ash"
		for _, name := range []string{"Ada Ash", "Ash"} {
			_, err := Resolve(name, []Student{test.earlier, test.later, {ID: "zoe"}})
			if got := err == nil || !strings.Contains(err.Error(), "(7)"); got != test.want {
				t.Errorf("%s: %s gives the error %v", test.name, name, err)
			}
		}
	}
}

func TestAnIDThatAGroupHasTakenIsFollowedOnlyForOneStudentOfTheRoster(t *testing.T) {
	keys, one, two := []string{"ada"}, []Member{{ID: "ada"}}, []Member{{ID: "ben"}, {ID: "cy"}}
	for _, test := range []struct {
		name          string
		earlier, hers Student
		want          string
	}{
		{"a group has her number", Student{Keys: keys}, Student{Members: two}, "501"},
		{"a single submission has it", Student{Keys: keys}, Student{}, "7"},
		{"she was that group", Student{Keys: keys, Members: one}, Student{Members: two}, "7"},
		{"no roster knew her", Student{Email: "ada"}, Student{Members: two}, "7"},
		{"a group is gone", Student{Keys: keys, Members: two}, Student{ID: "8"}, "7"},
	} {
		test.earlier.ID = "7"
		test.hers.ID = cmp.Or(test.hers.ID, "7")
		got := NewDirectory([]Student{test.hers, {ID: "501", Keys: keys}, {ID: "502"}}).CurrentID(test.earlier)
		if got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}
