package late

import "testing"

func TestAStatusWithoutAWholeTimeAllowsAnyLateness(t *testing.T) {
	for _, text := range []string{"late", "1 day 3 fortnights late"} {
		if got := FromWorksheet(text); !got.IsLate() || got.Max != Forever {
			t.Errorf("%q gives %+v, want late by any time", text, got)
		}
	}
}

func TestOnlyWorkOfWhichASourceSpeaksMayBeLate(t *testing.T) {
	for name, test := range map[string]struct {
		late  Lateness
		want  bool
		words string
	}{
		"no source":         {Lateness{}, false, ""},
		"on time":           {By(0), false, ""},
		"a mark":            {Marked(), true, "late"},
		"a hidden due date": {Marked().AtMost(), true, "may be late"},
	} {
		if got, words := test.late.MayBeLate(), test.late.Range(); got != test.want || words != test.words {
			t.Errorf("%s: got %t and %q, want %t and %q", name, got, words, test.want, test.words)
		}
	}
}

func TestARuleInPercentDoesNotDependOnTheTotal(t *testing.T) {
	const twenty = 2000
	for _, rule := range []Rule{{Deduct: 200}, {Deduct: 1000, IsPercent: true}} {
		if got := rule.InPercent(twenty); got.Deduct != 1000 || !got.IsPercent {
			t.Errorf("%+v of 20 points gives %+v, want 10%%", rule, got)
		}
	}
	if got := (*Rule)(nil).InPercent(twenty); got != nil {
		t.Errorf("no rule gives %+v", got)
	}
}
