package gradeplan_test

import (
	"errors"
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
)

func TestWhichGradesAllReplaces(t *testing.T) {
	for name, test := range map[string]struct {
		given situation
		want  string
	}{
		"a typed grade":                    {situation{cell: "95"}, "80"},
		"not with --keep":                  {situation{cell: "95", keep: true}, ""},
		"not an accepted grade":            {situation{cell: "95", accept: true}, ""},
		"not a word":                       {situation{cell: "EX"}, ""},
		"not for a held student":           {situation{cell: "95", held: true}, ""},
		"not from an outdated sheet":       {situation{cell: "95", outdated: true}, ""},
		"unless the student is named too":  {situation{cell: "95", outdated: true, replace: true}, "80"},
		"not if the last attempt has it":   {situation{reopened: true, base: []string{"80"}}, ""},
		"not if the platform would refuse": {situation{cell: "95", locked: true}, ""},
		"not if the grader has failed":     {situation{cell: "95", graderFails: true}, ""},
		"not if there are two submissions": {situation{cell: "95", others: byEmail(7000)}, ""},
	} {
		test.given.replaceAll = true
		item := test.given.plan(t).Items[0]
		if got := test.given.written(t); got != test.want || item.IsReplaced != (test.want != "") {
			t.Errorf("%s: wrote %q, and replaces: %t; want %q", name, got, item.IsReplaced, test.want)
		}
	}
}

func TestAnotherMaximumNeedsScale(t *testing.T) {
	if _, err := (situation{max: 2000}).tryPlan(); !errors.As(err, new(*gradeplan.MaximumError)) {
		t.Errorf("the error is %v; want one about the maximum", err)
	}
	if _, err := (situation{withoutPoints: true, scale: true}).tryPlan(); err == nil {
		t.Error("results without any points were converted")
	}
	if got := (situation{max: 2000, scale: true}).written(t); got != "16" {
		t.Errorf("80 of 100 became %q of 20; want 16", got)
	}
}

func TestABonusIsWrittenUnlessThePlatformEnforcesItsMaximum(t *testing.T) {
	for _, test := range []struct {
		given situation
		want  string
	}{
		{situation{score: 10500}, "105"},
		{situation{score: 10500, enforcesMax: true}, ""},
		{situation{score: 10000, enforcesMax: true}, "100"},
	} {
		if got := test.given.written(t); got != test.want {
			t.Errorf("%s points: wrote %q, want %q", test.given.score, got, test.want)
		}
	}
}

func TestAllIncludesAnOutdatedRowOnlyIfItIsNamedToo(t *testing.T) {
	for _, isNamed := range []bool{false, true} {
		given := situation{cell: "95", outdated: true, replace: isNamed}
		if got := given.plan(t).Items[0].IsPartOfAll; got != isNamed {
			t.Errorf("named %t: got %t", isNamed, got)
		}
	}
}

func TestWhenARefusedReplacementIsNotAboutUndonePoints(t *testing.T) {
	for name, given := range map[string]situation{
		"the cell is empty":        {absent: true, base: []string{""}},
		"the work awaits its turn": {ungraded: true, cell: "70", base: []string{"70"}},
	} {
		given.hadPoints, given.replace = true, true
		_, err := given.tryPlan()
		if refusal, ok := errors.AsType[*gradeplan.ReplaceError](err); !ok || refusal.Undone != gradeplan.NotUndone {
			t.Errorf("%s: got %+v", name, refusal)
		}
	}
}
