package gradesheet

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func read(t interface{ Fatalf(string, ...any) }, text string) *List {
	list, problem := FromCSV([]byte(text))
	if problem != nil {
		t.Fatalf("%q: %+v", text, problem)
	}
	return list
}

// download returns one submission per platform, named as that platform would name it.
func download(id, first, last string) map[string]Author {
	name := first + " " + last
	return map[string]Author{
		"Moodle":     {ID: id, Name: name, DownloadName: name + "_" + id + "_assignsubmission_file"},
		"Canvas":     {ID: id, DownloadName: strings.ToLower(last+first) + "_" + id + "_900_leader.c"},
		"Sakai":      {ID: id, Name: last + ", " + first, DownloadName: last + ", " + first + "(" + id + ")"},
		"Gradescope": {ID: id, Name: name, DownloadName: "submission_7", IsGroupMember: true},
	}
}

func TestANameMustAgreeWithTheRowOfAMoodleNumber(t *testing.T) {
	for _, test := range []struct {
		folder, row string
		want        bool
	}{
		{"Maria Garcia", "Garcia, Maria", true},
		{"Maria Garcia", "Maria Elena Garcia", true},
		{"Team A-Maria Garcia", "Maria Garcia", true},
		{"Maria Garcia", "María García", true},
		{"Anna Müller", "Anna Mueller", true},
		{"JosÃ© Li", "José Li", true},
		{"Maria Garcia", "", true},
		{"Maria Garcia", "Garcia", true},
		{"Maria Garcia", "Maria Lopez", false},
		{"Maria Garcia", "Elena Garcia", false},
		{"Maria Garcia", "Mariana Garcia", false},
		{"Maria Jose Garcia", "Maria Jose Lopez", false},
		{"Maria", "Maria Lopez", false},
		{"Anna Иванова", "Anna Петрова", false},
	} {
		list := read(t, fmt.Sprintf("id,name\n12,%q\n", test.row))
		match := list.Matcher(nil).Match(Author{ID: "12", DownloadName: test.folder + "_12_assignsubmission_file"})
		if got := len(match.Students) == 1; got != test.want || !got && match.Note == "" {
			t.Errorf("%q and %q: %+v; want a match: %t, or a reason", test.folder, test.row, match, test.want)
		}
	}
}

func TestTheExactNameOfAnotherStudentOutweighsALongerOne(t *testing.T) {
	list := read(t, "id,name\n12,Maria Garcia Lopez\n13,Maria Garcia\n")
	for platform, submission := range download("12", "Maria", "Garcia") {
		if match := list.Matcher(nil).Match(submission); len(match.Students) > 0 {
			t.Errorf("%s: %+v; want no match", platform, match)
		}
	}
}

func TestCanvasIDsDecideInCanvasLists(t *testing.T) {
	for header, want := range map[string]int{"Student,ID": 1, "name,id": 0} {
		match := read(t, header+"\nRobert Smith,12\n").Matcher(nil).Match(download("12", "Bob", "Smith")["Canvas"])
		if len(match.Students) != want || match.Note == "" {
			t.Errorf("%s: %+v; want %d students, and a note", header, match, want)
		}
	}
}

// The class has few distinct words, so that most students share one with another.
func TestSubmissionMatchesItsAuthorOrNobody(t *testing.T) {
	var pool [][2]string
	for _, first := range []string{"Maria", "Mariana", "Li", "José", "Ann"} {
		for _, last := range []string{"Garcia", "Lopez", "Lin", "Müller"} {
			pool = append(pool, [2]string{first, last})
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		class := rapid.SliceOfNDistinct(rapid.SampledFrom(pool), 2, 8, rapid.ID).Draw(t, "class")
		format := rapid.SampledFrom([][2]string{
			{"id,name", "%d,%s %s"},
			{"ID,Student,SIS User ID", `%[1]d,"%[3]s, %[2]s",`},
			{"Identifier,Full name", "Participant %d,%s %s"},
			{"SID,First Name,Last Name", "%d,%s,%s"},
		}).Draw(t, "format")
		text := format[0] + "\n"
		for i, name := range class {
			text += fmt.Sprintf(format[1]+"\n", 100+i, name[0], name[1])
		}
		list := read(t, text)
		author, idOwner := rapid.IntRange(0, len(class)-1).Draw(t, "author"), rapid.IntRange(0, len(class)-1).Draw(t, "id")
		var want []int
		if author == idOwner {
			want = []int{author}
		}
		for platform, submission := range download(fmt.Sprint(100+idOwner), class[author][0], class[author][1]) {
			if match := list.Matcher([]Author{submission}).Match(submission); !slices.Equal(match.Students, want) {
				t.Fatalf("%s: %+v goes to %+v; want %v", platform, submission, match, want)
			}
			if possible := list.PossibleAuthors(submission); !slices.Contains(possible, author) || !slices.Contains(possible, idOwner) {
				t.Fatalf("%s: %+v may be of %v; want %d and %d among them", platform, submission, possible, author, idOwner)
			}
		}
	})
}

func FuzzList(f *testing.F) {
	f.Add("Tunniste,Nimi,Tila,Arvosana,Enintään,Muutettavissa\nOsallistuja5,Ann Ash,x,,\"10,00\",Ei\n", "Ann Ash_5_assignsubmission_file")
	f.Add("Student,ID\n\"Ash, Ann\",5\n", "ashann_5_9_a.c")
	f.Fuzz(func(t *testing.T, text, program string) {
		list, problem := FromCSV([]byte(text))
		if problem != nil {
			return
		}
		submission := Author{ID: "5", DownloadName: program}
		for _, at := range append(list.Matcher(nil).Match(submission).Students, list.PossibleAuthors(submission)...) {
			if at >= len(list.Students) {
				t.Fatalf("student %d of %d", at, len(list.Students))
			}
		}
	})
}
