package attention

import (
	"strings"

	"isrgrade/grader/class/record/decision"
)

// askOlderTool takes the place of askLowScore, whose key it shares, if the zero may be the machine's fault.
func askOlderTool(r StudentRecord) []Question {
	if !r.program().HasOlderTool || r.program().PointsSet {
		return nil
	}
	asked := r.askForPoints(decision.KeyZero, strings.TrimSuffix(r.program().Cause, "."))
	asked[0].Advice = "install the newer tool or correct PATH, and run batch again"
	return asked
}
