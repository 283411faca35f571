package class

import (
	"strings"
	"testing"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
)

func TestAZeroForMissingWorkIsUndoneWithADeduction(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	class.runWithRoster()
	class.decide(setPoints("ben", 0))
	if !strings.Contains(class.file(folder.CSVFile), "1002,Ben Birch,,,no_submission,0,") {
		t.Errorf("want the verdict no_submission in\n%s", class.file(folder.CSVFile))
	}
	class.write("ben.sh", scriptWith())
	first := class.runWithRoster().Summary.Attention[0].Choices("out")[1]
	if !strings.HasSuffix(first.Command, "--undo") {
		t.Errorf("the first command is %q; want one with --undo", first.Command)
	}
	request := decide.Request{IDs: []string{"ben"}, Adjustment: decision.Adjustment{Deduct: new(result.Hundred / 10)}}
	_, _, err := decide.Record(class.plan.Out, request, findTrack)
	if err == nil || !strings.Contains(strings.Split(err.Error(), "\n")[1], "which gives 90") {
		t.Errorf("got %v; want a refusal whose first command gives 90", err)
	}
	request.Undo = true
	if class.decide(request); class.results()["ben"].Score() != 9000 {
		t.Errorf("got %s points, want 90", class.results()["ben"].Score())
	}
}
