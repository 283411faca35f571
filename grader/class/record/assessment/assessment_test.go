package assessment

import (
	"errors"
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestAJudgeErrorHasNoScoreUnlessTheInstructorSetsOne(t *testing.T) {
	for _, test := range []struct {
		verdict result.Verdict
		final   *result.Points
		want    bool
	}{{result.WrongAnswer, nil, true}, {result.JudgeError, nil, false}, {result.JudgeError, new(result.Points), true}} {
		if got := (Assessment{Verdict: test.verdict, FinalScore: test.final}).HasScore(); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}

func TestWhenAClassIsRefusedForItsSchema(t *testing.T) {
	for _, test := range []struct {
		text                 string
		isRefused, forSchema bool
	}{
		{`{"schema": "` + ClassSchema + `"}`, false, false},
		{`{}`, true, true},
		{`{"schema": "isrgrade-class/99", "results": 7}`, true, true},
		{`id,name`, true, false},
	} {
		_, _, err := ReadClass(strings.NewReader(test.text))
		if (err != nil) != test.isRefused || errors.As(err, new(*result.SchemaError)) != test.forSchema {
			t.Errorf("%s: got the error %v", test.text, err)
		}
	}
}
