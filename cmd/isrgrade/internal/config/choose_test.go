package config

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
)

// partsWith returns a part for each id, with a weight and a number of cases.
func partsWith(t *testing.T, sizes map[string][2]int) (parts []grader.Part, suite *grader.Suite) {
	trace, err := defaultTrack().Parse("", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, id := range []string{"1-log", "2-fetch", "3-shrink", cases.OwnStage, RandomPart, ExamPart, HiddenPart} {
		part := grader.Part{ID: id, Weight: int64(sizes[id][0])}
		for i := range sizes[id][1] {
			name := id + "/" + string(rune('a'+i))
			part.Cases = append(part.Cases, cases.Case{Name: name, SecretName: "old-" + name, Stage: id, Trace: trace})
		}
		parts = append(parts, part)
	}
	if suite, err = new(Config).NewSuite(defaultTrack(), parts); err != nil {
		t.Fatal(err)
	}
	return parts, suite
}

func TestWhichCasesANameSelects(t *testing.T) {
	parts, suite := partsWith(t, map[string][2]int{
		"1-log": {1, 1}, "3-shrink": {1, 2}, RandomPart: {1, 4}, ExamPart: {1, 8},
	})
	for _, test := range []struct {
		situation, asCase, asStage string
		count                      int
		problem                    string
	}{
		{"no name", "", "", 15, ""},
		{"a whole name", "3-shrink/a", "", 1, ""},
		{"its last part", "b", "", 1, ""},
		{"an earlier release's name", "old-1-log/a", "", 1, ""},
		{"a stage keeps the random cases and the exam", "", "3-shrink", 14, ""},
		{"by its number", "", "3", 14, ""},
		{"given as a case", "shrink", "", 14, ""},
		{"a number as a case", "3", "", 15, "it is a stage"},
		{"a word of a case", "a-wrong-shrink", "", 15, "3-shrink/a"},
		{"a word between underscores", "a_wrong_shrink", "", 15, "3-shrink/a"},
		{"an unknown stage beside a case", "b", "none", 15, "no stage"},
	} {
		chosen, err := Filter(suite, &defaultTrack().Track, parts, strings.Fields(test.asCase), strings.Fields(test.asStage))
		count := 0
		for _, stage := range chosen.Stages() {
			count += stage.Cases
		}
		if count != test.count || (err == nil) != (test.problem == "") || !strings.Contains(fmt.Sprint(err), test.problem) {
			t.Errorf("%s: %d cases, %v", test.situation, count, err)
		}
	}
}

func TestAWholeNameWinsOverAPartOfAnother(t *testing.T) {
	all := []cases.Case{{Name: "1-log/g1"}, {Name: "hidden/1", SecretName: "g1"}, {Name: "g1"}, {Name: "3-shrink/g1"}}
	for range all {
		all = append(all[1:], all[0])
		for _, c := range all {
			chosen, err := ChooseCases(&defaultTrack().Track, all, []string{c.Name})
			if err != nil || chosen[0].Name != c.Name {
				t.Errorf("%s selects %v (%v)", c.Name, chosen, err)
			}
		}
	}
}
