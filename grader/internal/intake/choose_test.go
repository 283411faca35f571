package intake

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// stagedOf returns programs whose names, which are separated by commas, say what they are and do. A number is a score.
func stagedOf(names string) (s Staged) {
	for name := range strings.SplitSeq(names, ", ") {
		is := func(word string) bool { return strings.Contains(name, word) }
		program := &toolchain.Program{Own: is("main"), Minor: is("test"), Prebuilt: is("binary")}
		s.Candidates = append(s.Candidates, Candidate{Name: name, Submission: toolchain.Submission{Program: program}})
	}
	return s
}

// A testerByName gives the trials that the names of [stagedOf] describe.
type testerByName struct{ runs int }

func (*testerByName) Products(_ context.Context, c Candidate) []string {
	_, products, _ := strings.Cut(c.Name, "builds ")
	return strings.Fields(products)
}

func (t *testerByName) Try(_ context.Context, c Candidate, withScore bool) (Trial, error) {
	t.runs++
	words := strings.Fields(c.Name + " " + c.Product)
	does := words[len(words)-1]
	score, err := strconv.Atoi(does)
	trial := Trial{Answers: err == nil, Fails: slices.Contains(words, "crashes")}
	switch does {
	case "error":
		return Trial{}, errors.New("the machine failed")
	case "unsupported":
		trial.Unsupported = "no compiler"
	case "starter":
		return Trial{Answers: true, IsStarter: true, Score: 10, Fails: trial.Fails}, nil
	}
	if withScore {
		trial.Score = result.Points(score)
		trial.Right = score == 100
	}
	return trial, nil
}

func TestWhichProgramIsGraded(t *testing.T) {
	for _, test := range []struct {
		programs, want string
		others, doubts int
	}{
		{"50, 80", "80", 1, 1},
		{"80, 50", "80", 1, 1},
		{"main 50, 80", "80", 1, 1},
		{"50, main 80", "main 80", 1, 0},
		{"50, main 50", "main 50", 1, 0},
		{"starter, 5", "5", 0, 0},
		{"main starter, 5", "5", 0, 0},
		{"5, starter", "5", 0, 0},
		{"silent, starter", "starter", 1, 1},
		{"silent, also silent", "silent", 1, 1},
		{"silent, crashes", "crashes", 1, 1},
		{"silent, main silent", "silent", 1, 1},
		{"main silent, crashes", "main silent", 1, 1},
		{"test crashes, crashes", "test crashes", 1, 1},
		{"silent, test crashes, binary crashes", "silent", 0, 0},
		{"unsupported, main unsupported", "unsupported", 1, 1},
		{"starter, unsupported", "unsupported", 0, 0},
		{"starter, test unsupported", "starter", 1, 1},
		{"main 50, unsupported", "main 50", 1, 1},
		{"unsupported, binary 100", "unsupported", 1, 0},
		{"50, binary 100", "50", 0, 0},
		{"crashes, binary 100", "binary 100", 1, 2},
		{"binary 100", "binary 100", 0, 0},
		{"100, 50, test 30", "100", 1, 1},
		{"100, 50, 30", "100", 2, 2},
		{"50, test 80", "test 80", 1, 1},
		{"80, 50, 50", "80", 1, 1},
		{"50, builds 80 30", "builds 80 30", 1, 1},
		{"50, main builds 80 30", "main builds 80 30", 1, 0},
		{"50, main builds 30 80", "main builds 30 80", 1, 1},
		{"main 50, " + strings.Repeat("starter, ", maxTried) + "80", "main 50", 2, 2},
	} {
		got, err := stagedOf(test.programs).Choose(t.Context(), new(testerByName))
		if err != nil || got.Name != test.want || len(got.Others) != test.others || len(got.Doubts) != test.doubts {
			t.Errorf("%s: got %s beside %q, with %v (%v)", test.programs, got.Name, got.Others, got.Doubts, err)
		}
	}
	for _, programs := range []string{"error, binary 50", "50, builds error 30"} {
		if _, err := stagedOf(programs).Choose(t.Context(), new(testerByName)); err == nil {
			t.Errorf("%s: the error is lost", programs)
		}
	}
}

func TestWhatAChoiceTellsOfTheOtherPrograms(t *testing.T) {
	tester := new(testerByName)
	choose := func(s Staged) Choice {
		tester.runs = 0
		choice, _ := s.Choose(t.Context(), tester)
		return choice
	}
	check := func(property string, has func(Staged) bool, rows map[string]bool) {
		for programs, want := range rows {
			if has(stagedOf(programs)) != want {
				t.Errorf("%s: %s: want %t", programs, property, want)
			}
		}
	}
	check("the first may suffice", Staged.FirstMaySuffice,
		map[string]bool{"main, other": true, "one, test": true, "one, other": false, "main, binary": false})
	check("it is the student's own", func(s Staged) bool { return choose(s).Own },
		map[string]bool{"main 50": true, "50": false, "main unsupported, silent": true})
	check("the products' scores are kept", func(s Staged) bool { return choose(s).ProductScores != nil },
		map[string]bool{"builds 80 30": true, "main builds 80 30": false})
	check("only the first runs twice", func(s Staged) bool { choose(s); return tester.runs == 4 },
		map[string]bool{"50, 80, silent": true, "50, 80, 30": true})
	check("the second fails beside the starter", func(s Staged) bool {
		return choose(s).failsBesideStarter == &s.Candidates[1]
	}, map[string]bool{
		"starter, crashes, also crashes": true, "50, crashes": false, "starter, silent": false,
		"starter, crashes starter": false, "starter, test crashes": false, "starter, binary crashes": false,
	})
	check("as an earlier attempt, it is mentioned", func(s Staged) bool {
		doubts, _ := Staged{earlierAttempts: slices.Values([]Staged{s})}.EarlierAttempts(t.Context(), tester)
		return doubts != nil
	}, map[string]bool{"starter, test 50": true, "crashes": true, "starter": false, "test silent": false})
	check("a build that runs 50 renames it", func(s Staged) bool {
		before := choose(s)
		return slices.Contains(s.WithSource(before, "50").Others, before.Name)
	}, map[string]bool{"80, 50": true, "50, 30": false, "80, 30": false})
}
