package sourceedit

import (
	"strings"
	"testing"
)

// gcc reports an undeclared name only once in each function, so each such edit would cost a schema another build.
func TestParametersAreNotUsedOutsideTheirMacroOrPrototype(t *testing.T) {
	const rest = `
static long leo[9], hw;
static void raise_hw(void) {
  for (int i = 1; i < 9; i++) { if (leo[i] < hw) hw = leo[i]; }
}
static void append(long n) {
  leo[0] += n;
}
`
	for _, head := range []string{
		"#define BIT(i) (1u << (i))",
		"#define CLEAR(i) do { \\\n  leo[i] = 0; \\\n} while (0)",
		"static void fetch(int i);",
	} {
		source := head + rest
		edits := sharableEdits(C(), C().Parse(source))
		usesGlobal := false
		for _, e := range edits {
			_, body, _ := strings.Cut(source[:e.From]+e.Text+source[e.To:], "append(")
			usesGlobal = usesGlobal || strings.Contains(body, "hw")
			if strings.Contains(body, "[i]") || e.From < len(head) {
				t.Errorf("after %q, a schema has the edit %+v", head, e)
			}
		}
		if !usesGlobal {
			t.Errorf("after %q, no edit uses a global variable", head)
		}
	}
}
