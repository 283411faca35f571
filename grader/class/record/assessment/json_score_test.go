package assessment

import (
	"encoding/json/v2"
	"testing"

	"isrgrade/grader/result"
)

func TestJSONHasNoScoreThatNobodyMeasuredOrSet(t *testing.T) {
	for situation, test := range map[string]struct {
		verdict            result.Verdict
		final              *result.Points
		hasScore, hasGrade bool
	}{
		"a program that does not build": {result.CompileFailed, nil, true, false},
		"the same, with points set":     {result.CompileFailed, new(result.Points(0)), true, true},
		"a judge error":                 {result.JudgeError, nil, false, false},
		"a judge error with points set": {result.JudgeError, new(result.Points(0)), true, false},
	} {
		a := Assessment{
			Schema: result.Schema, Verdict: test.verdict, FinalScore: test.final, PointsSet: test.final != nil,
		}
		text, err := json.Marshal(a)
		var keys map[string]any
		var read Assessment
		if err != nil || json.Unmarshal(text, &keys) != nil || json.Unmarshal(text, &read) != nil {
			t.Fatalf("%s: %v: %s", situation, err, text)
		}
		if (keys["score"] != nil) != test.hasScore || (keys["graded_score"] != nil) != test.hasGrade {
			t.Errorf("%s: %s", situation, text)
		}
		if read.HasScore() != test.hasScore {
			t.Errorf("%s: after reading, HasScore is %v", situation, read.HasScore())
		}
	}
}
