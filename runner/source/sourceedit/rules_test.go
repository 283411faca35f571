package sourceedit

import (
	"slices"
	"strings"
	"testing"
)

func TestNoEditAddsToAFlag(t *testing.T) {
	for _, test := range []struct{ code, want, unwanted string }{
		{"f.leo = n;", "f.leo += n;", "||"},
		{"f.leo = a < b ? a : b;", "f.leo += a", "||"},
		{"f.in = p->leo >= hw;", "f.in = f.in || ", "+="},
		{"in[0] = true;\nin[i] = joins(i);", "in[i] = in[i] || joins(i);", "+="},
	} {
		source := "void f() {\n" + test.code + "\n}\n"
		var edited []string
		for _, rule := range C().AllRules() {
			for edit := range C().Parse(source).Edits(t.Context(), rule) {
				edited = append(edited, source[:edit.From]+edit.Text+source[edit.To:])
			}
		}
		has := func(part string) bool {
			return slices.ContainsFunc(edited, func(text string) bool { return strings.Contains(text, part) })
		}
		if !has(test.want) || has(test.unwanted) {
			t.Errorf("%q becomes %q; want %q, and not %q", test.code, edited, test.want, test.unwanted)
		}
	}
}
