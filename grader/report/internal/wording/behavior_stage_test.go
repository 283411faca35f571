package wording

import (
	"strings"
	"testing"

	"isrgrade/grader"
)

func TestBehaviorTitleIgnoresItsOwnStage(t *testing.T) {
	for stage, others := range map[string]bool{"": true, "2-fetch": false} {
		title := BehaviorTitle(grader.Result{NotBegun: []string{"2-fetch"}, Behavior: []grader.Behavior{{NotBegun: stage}}})
		if strings.Contains(title, "other faults") != others {
			t.Errorf("with a behavior of stage %q, the title is %q", stage, title)
		}
	}
}
