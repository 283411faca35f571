package late

import "testing"

func between(least, most Duration) Lateness { return Lateness{IsKnown: true, Min: least, Max: most} }

func TestWhatARangeOfLatenessShows(t *testing.T) {
	for name, test := range map[string]struct {
		given             Lateness
		isOnTime, isExact bool
	}{
		"unknown":     {Lateness{}, false, false},
		"on time":     {By(0), true, true},
		"late":        {By(Hour), false, true},
		"may be late": {between(0, Hour), false, false},
	} {
		if test.given.IsOnTime() != test.isOnTime || test.given.IsExact() != test.isExact {
			t.Errorf("%s: is on time: %t, and exact: %t", name, test.given.IsOnTime(), test.given.IsExact())
		}
	}
}

func TestWhichRangesContradictEachOther(t *testing.T) {
	for name, test := range map[string]struct {
		a, b Lateness
		want bool
	}{
		"one is unknown":  {By(Hour), Lateness{}, false},
		"they overlap":    {By(Hour), between(Minute, Hour), false},
		"one is too late": {By(Day), between(Minute, Hour), true},
	} {
		if test.a.Contradicts(test.b) != test.want || test.b.Contradicts(test.a) != test.want {
			t.Errorf("%s: want %t in both orders", name, test.want)
		}
	}
}

func TestWhenTheMembersOfAGroupDiffer(t *testing.T) {
	for name, test := range map[string]struct {
		members []Lateness
		want    bool
	}{
		"they agree":               {[]Lateness{By(Hour), By(Hour)}, false},
		"one may have more time":   {[]Lateness{By(Hour), between(0, Hour)}, true},
		"one may have less":        {[]Lateness{By(Hour), between(Hour, Day)}, true},
		"a third may also be late": {[]Lateness{By(0), By(Hour), between(0, Hour)}, true},
	} {
		var group Lateness
		for _, member := range test.members {
			group = group.With(member)
		}
		if group.IsOfGroup != test.want {
			t.Errorf("%s: got %+v", name, group)
		}
	}
}

func TestWhichDelaysCostTheSame(t *testing.T) {
	daily := Rule{Deduct: 100, Per: Day, Until: 36 * Hour}
	for name, test := range map[string]struct {
		rule Rule
		a, b Duration
		want bool
	}{
		"the same day":               {daily, Hour, Day, true},
		"another day":                {daily, Day, Day + Second, false},
		"one is beyond the last one": {daily, 36 * Hour, 37 * Hour, false},
		"both are":                   {daily, 2 * Day, 9 * Day, true},
		"nothing is deducted":        {Rule{Per: Day, Until: Forever}, 0, 9 * Day, true},
	} {
		if test.rule.CostsTheSame(test.a, test.b) != test.want || test.rule.CostsTheSame(test.b, test.a) != test.want {
			t.Errorf("%s: want %t in both orders", name, test.want)
		}
	}
}
