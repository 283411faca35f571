package locate

import "testing"

func TestSubjectOf(t *testing.T) {
	for _, test := range [][3]string{
		{"if (a > b) x = 1;", "if (a >= b) x = 1;", "comparison"},
		{"if (a == b.get(i)) {", "if (java.util.Objects.equals(a, b.get(i))) {", "comparison"},
		{"if a and b:", "if a or b:", "condition"},
		{"if (a > b + 1) x = 1;", "if (a > b) x = 1;", "condition"},
		{"if (a > b) x = y + 1;", "if (a > b) x = y;", "expression"},
		{"hw = low;", "if (low > hw) { hw = low; }", "condition"},
		{"for f in isr:", "for f in list(isr):", "loop"},
		{"for (auto [id, p] : all) {", "for (auto& [id, p] : all) {", "loop"},
		{"if (late) break;", "if (late) continue;", "loop"},
		{"f.last_LEO = leo", "f.last_leo = leo", "name"},
		{"int t = 0;", "long long t = 0;", "type"},
		{"low = INT_MAX;", "low = 9223372036854775807;", "value"},
		{"long low = Integer.MAX_VALUE;", "long low = Long.MAX_VALUE;", "value"},
		{"let mut low = i32::MAX as i64;", "let mut low = i64::MAX as i64;", "value"},
		{"low = numeric_limits<int>::max();", "low = numeric_limits<long long>::max();", "value"},
		{"low := math.MaxInt32", "low := math.MaxInt64", "value"},
		{"let low = 2 ** 31;", "let low = Infinity;", "value"},
		{"int low = Long.MAX_VALUE;", "long low = Long.MAX_VALUE;", "type"},
		{"case 1: leo += n;", "case 1: leo += n; break;", ""},
		{"seen = dict.fromkeys(ids, [])", "seen = {k: [] for k in ids}", "expression"},
		{"t = seen[id] || now;", "t = seen[id] ?? now;", "expression"},
		{"else if (a >= b)", "if (a >= b)", "else-removed"},
		{"} else if a {", "}; if a {", "else-removed"},
		{"elif a:", "if a:", "else-removed"},
		{"if a:", "elif a:", "else-added"},
		{"} if (a) {", "} else if (a) {", "else-added"},
		{"if (a > b);", "if (a > b)", "semicolon"},
		{"x = a if b else c + 1", "x = a if b else c", "expression"},
		{"n = len([f for f in all if f.ok]) + 1", "n = len([f for f in all if f.ok])", "expression"},
		{"hw := next()", "hw = next()", "declaration"},
		{"long hw = next();", "hw = next();", "declaration"},
	} {
		if got := subjectOf(test[0], test[1]); got != test[2] {
			t.Errorf("%q to %q: got %s, want %s", test[0], test[1], got, test[2])
		}
	}
}
