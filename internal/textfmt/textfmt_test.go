package textfmt

import "testing"

func TestOnlyWhatExceedsItsLimitIsShortened(t *testing.T) {
	names := []string{"a", "b", "c"}
	for _, test := range []struct{ got, want string }{
		{FirstFew(names, 3), "a, b, c"},
		{FirstFew(names, 2), "a, b and 1 more"},
		{QuoteFirstFew(names, 1), `"a" and 2 more`},
		{Cut("aä", 3, "…"), "aä"},
		{Cut("aä", 2, "…"), "a…"},
	} {
		if test.got != test.want {
			t.Errorf("got %q, want %q", test.got, test.want)
		}
	}
}

func TestOnlyTheLastItemOfAListFollowsAnd(t *testing.T) {
	for want, items := range map[string][]string{
		"": nil, "a": {"a"}, "a and b": {"a", "b"}, "a, b and c": {"a", "b", "c"},
	} {
		if got := JoinAnd(items); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
