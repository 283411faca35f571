package class

import (
	"fmt"
	"math/rand/v2"
	"os"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// Names come and go at random. Each submission gets points of its own when it first appears, and must keep them.
func TestSampledIDsAndDecisionsStayWithTheirSubmissions(t *testing.T) {
	names := []string{"hw-jan-li", "hw-jan-wu", "hw-li", "hw-wu", "hw-jan-li-1", "jan-li", "li", "hw-hw-li", "lab-li"}
	for kind, clonesInFour := range map[string]int{"folders": 0, "mixed": 3, "clones": 4} {
		for round := range tier.Rounds(t, 1, 10) {
			t.Run(fmt.Sprint(kind, "/", round), func(t *testing.T) {
				t.Parallel()
				random := rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
				class := newClassroom(t, nil)
				class.plan.Grading.Options.ScoreOnly = true
				first := map[string]assessment.Assessment{}
				for run := range 4 {
					if err := os.RemoveAll(class.dir); err != nil {
						t.Fatal(err)
					}
					for i, name := range names {
						if i == 0 || run == 0 && i == 1 || run > 0 && random.IntN(2) == 0 {
							class.addFolder(name, random.IntN(4) < clonesInFour)
						}
					}
					class.run()
					checkPermanence(t, class, first)
				}
			})
		}
	}
}

func (s *classroom) addFolder(name string, isClone bool) {
	s.write(name+"/leader.sh", scriptWith())
	if isClone {
		s.write(name+"/.git/description", "")
	}
}

// checkPermanence compares each result with the first one of its name, and sets points for the newcomers.
func checkPermanence(t *testing.T, class *classroom, first map[string]assessment.Assessment) {
	for _, got := range class.results() {
		want, isKnown := first[got.Program]
		switch {
		case got.Program == "": // the submission is gone, and its points remain
		case isKnown && (got.ID != want.ID || got.Score() != want.Score()):
			t.Fatalf("%s is %s with %s points, and was %s with %s",
				got.Program, got.ID, got.Score(), want.ID, want.Score())
		case !isKnown && got.PointsSet:
			t.Fatalf("the newcomer %s has the points of %s", got.Program, got.ID)
		case !isKnown:
			got.Result.Score = result.Points(1 + len(first))
			first[got.Program] = got
			request := decide.Request{IDs: []string{got.ID}, Adjustment: decision.Adjustment{Points: new(got.Score())}}
			if _, _, err := decide.Record(class.plan.Out, request, findTrack); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestTheRosterFindsStudentsWhoseIDsAreShorterOrLonger(t *testing.T) {
	roster, err := collect.ParseRoster("roster.csv", []byte("github_username,name\njan-li,Jan\nli,Li\nada,Ada\n"))
	if err != nil {
		t.Fatal(err)
	}
	submissions := collect.FromStored([]students.Student{
		{ID: "li", Program: "hw-jan-li"}, {ID: "hw-li", Program: "hw-li"},
		{ID: "ada.py", Program: "ada.py", SingleFile: "ada.py"}, {ID: "mary-ada", Program: "mary-ada"},
	})
	roster.Join(submissions)
	for i, want := range []string{"Jan", "Li", "Ada", ""} {
		if submissions[i].Name != want {
			t.Errorf("%s belongs to %q, want %q", submissions[i].Program, submissions[i].Name, want)
		}
	}
}

func TestAMergeRefusesAnIDThatStandsForAnotherSubmission(t *testing.T) {
	class := newClassroom(t, nil)
	class.plan.Grading.Options.ScoreOnly = true
	class.addFolder("hw-jan-li", true)
	class.addFolder("hw-jan-wu", true)
	class.run()
	first := class.plan.Out
	class.plan.Out += "-new"
	class.addFolder("hw-li", true)
	class.run()
	if _, err := merge.Run([]string{class.plan.Out}, first, "", findTrack); !isRefusal(err, `the id "li" stands for`) {
		t.Errorf("got %v, but li is another clone in the new folder", err)
	}
}

// The roster is matched with the ids that were assigned before the run.
func TestOfTwoNewClonesTheFirstKeepsTheShortID(t *testing.T) {
	class := newClassroom(t, nil)
	class.plan.Grading.Options.ScoreOnly = true
	for _, names := range [][]string{{"hw-ada", "hw-ben"}, {"lab-cy", "lab-dee"}, {"hw-li", "lab-li"}} {
		if err := os.RemoveAll(class.dir); err != nil {
			t.Fatal(err)
		}
		class.write("zoe.sh", scriptWith()) // without a common submission, it would be another class
		for _, name := range names {
			class.addFolder(name, true)
		}
		class.run()
	}
	ids := map[string]string{}
	for _, r := range class.results() {
		ids[r.Program] = r.ID
	}
	if ids["hw-li"] != "li" || ids["lab-li"] != "lab-li" {
		t.Errorf("the clones have the ids %v", ids)
	}
}
