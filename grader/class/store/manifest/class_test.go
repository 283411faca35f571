package manifest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
)

// classOf returns a student for each word. "501=ada" has the id 501, and ada in the roster. A student in parentheses
// has handed in nothing.
func classOf(words string) (class []students.Student) {
	for word := range strings.FieldsSeq(words) {
		id, key, hasKey := strings.Cut(strings.Trim(word, "()"), "=")
		student := students.Student{ID: id}
		if !strings.HasPrefix(word, "(") {
			student.Program = id + ".c"
		}
		if hasKey {
			student.Keys = []string{key}
		}
		class = append(class, student)
	}
	return class
}

func TestAnotherClassDoesNotReplaceTheResults(t *testing.T) {
	for _, test := range []struct {
		name, last, graded, now, gone string
		isRefused                     bool
	}{
		{"the same class", "ada ben", "ada ben", "ada ben", "", false},
		{"only the first student is left", "ada ben cy", "ada ben cy", "ada dan", "ben cy", false},
		{"another class", "ada ben", "ada ben", "cy dan", "", true},
		{"it has points for one of ours", "ada ben", "ada ben", "(ada) dan", "", true},
		{"a student has points and a submission", "ada ben", "ada ben", "ada (ada) dan", "ben", false},
		{"nothing was graded yet", "ada ben", "", "cy dan", "", false},
		{"a student who only had points is not gone", "(ada) ben", "ada ben", "ben", "", false},
	} {
		graded := &journal.Journal{ByID: map[string]journal.Position{}}
		for id := range strings.FieldsSeq(test.graded) {
			graded.ByID[id] = journal.Position{}
		}
		gone, err := Manifest{Submissions: classOf(test.last)}.CheckClass("out", "in", graded, classOf(test.now))
		if (err != nil) != test.isRefused || fmt.Sprint(gone) != fmt.Sprint(classOf(test.gone)) {
			t.Errorf("%s: %v are gone, and the error is %v", test.name, gone, err)
		}
	}
}

func TestTheIDThatAStudentHadInTheLastRun(t *testing.T) {
	for _, test := range []struct{ name, last, now, id, want string }{
		{"nothing has changed", "(ada) 502", "(ada) 502", "ada", "ada"},
		{"Ada has withdrawn her work", "500=ben 501=ada 502", "(ada) 502", "ada", "501"},
		{"and is no longer listed", "500=ben 501=ada 502", "502", "ada", "501"},
		{"it was gone already", "502", "(ada) 502", "ada", "ada"},
		{"her submission is still there", "501=ada 502", "501 (ada)", "ada", "ada"},
		{"she was listed under both ids", "501=ada (ada)", "(ada) 502", "ada", "ada"},
	} {
		m := Manifest{Submissions: classOf(test.last)}
		if got := m.FormerID(test.id, classOf(test.now)); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

func TestTheRosterTakesThePlaceOfTheStoredListOfMissingStudents(t *testing.T) {
	m := Manifest{Roster: &students.RosterGaps{Missing: []students.Person{{ID: "ada"}, {ID: "ben"}}}}
	for _, roster := range [][]students.Student{nil, classOf("(ada=ash) (ben=birch)")} {
		if got := m.Known(decision.Store{}, roster); len(got) != 2 {
			t.Errorf("with the roster %v, the students are %v", roster, got)
		}
	}
}

func TestAStudentWhoseWorkIsMergedInIsNoLongerMissing(t *testing.T) {
	ours := Manifest{Roster: &students.RosterGaps{Missing: []students.Person{{ID: "ada"}, {ID: "ben"}}}}
	for id, class := range map[string]string{"ada": "ada cy", "501": "501=ada cy"} {
		got := ours.WithStudent(id, Manifest{Submissions: classOf(class)}).Roster.Missing
		if !slices.Equal(got, []students.Person{{ID: "ben"}}) {
			t.Errorf("%s: %v are missing; want only Ben", id, got)
		}
	}
}

func TestAShardIsWrittenAsIndexAndCount(t *testing.T) {
	for text, want := range map[string]Shard{
		"1/1": {1, 1}, "2/8": {2, 8}, "8/8": {8, 8},
		"0/8": {}, "9/8": {}, "1/0": {}, "2": {}, "a/8": {}, "1/99999999999999999999": {},
	} {
		if got, err := ParseShard(text); got != want || (err != nil) != (want == Shard{}) {
			t.Errorf("%s: got %v, %v", text, got, err)
		}
	}
}

func TestOnlyAnEditOfTheSameFileResetsTheOutputPenaltyWithoutAWarning(t *testing.T) {
	last := Manifest{
		Values: map[string]string{result.OutputPenaltyKey: "5"}, Config: ConfigFile{Path: "a", Digest: "1"},
	}
	for file, want := range map[ConfigFile]int{
		{Path: "a", Digest: "2"}: 0, {Path: "b", Digest: "2"}: 1, {Path: "a", Digest: "1"}: 1,
	} {
		if got := DroppedSettings(last, Stated{Values: map[string]string{}, File: file}); len(got) != want {
			t.Errorf("%+v: dropped %v", file, got)
		}
	}
}
