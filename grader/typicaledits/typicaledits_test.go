package typicaledits

import (
	"strings"
	"testing"

	"isrgrade/runner/source/sourceedit"
)

func TestEditsUseTheProgramsOwnNames(t *testing.T) {
	for _, test := range []struct {
		syntax       *sourceedit.Syntax
		wrong, right string
	}{
		{sourceedit.C(), "p->hw = lowest(p);", "if (lowest(p) > p->hw) { p->hw = lowest(p); }"},
		{sourceedit.Go(), "\tl.hw = low\n}", "if (low > l.hw) { l.hw = low; } }"},
		{sourceedit.C(), "hw = m;\nf(offset) {\n  in_isr[i] = 1;",
			"hw = m; f(offset) { if (offset >= hw) { in_isr[i] = 1; }"},
		{sourceedit.Java(), "hw = m;\nf(off) {\n  isr.add(id);\n  p.raiseHw();",
			"hw = m; f(off) { if (off >= p.hw) { isr.add(id); } p.raiseHw();"},
		{sourceedit.C(), "hw = m;\nif (off < low()) return;", "hw = m; if (off < hw) return;"},
		{sourceedit.C(), "if (a) { f(); hw = low; }", "if (a && low > hw) { f(); hw = low; }"},
		{sourceedit.C(), "hw = m; f(off);\nif (a || b) isr.add(i);",
			"hw = m; f(off); if ((a || b) && off >= hw) isr.add(i);"},
		{sourceedit.Go(), "if x := f(); x {\n\tg()\n\tl.hw = low\n}",
			"if x := f(); x && low > l.hw { g() l.hw = low }"},
		{sourceedit.C(), "hw = m;\nif (off >= leo) in_isr = 1;", "hw = m; if (off >= hw) in_isr = 1;"},
		{sourceedit.CXX(), "f.leo = std::max(f.leo, offset);", "f.leo = offset;"},
	} {
		syntax, source, isFixed := AddTo(*test.syntax), test.wrong+"\n", false
		for _, rule := range syntax.Rules {
			for e := range syntax.Parse(source).Edits(t.Context(), rule) {
				edited := source[:e.From] + e.Text + source[e.To:]
				isFixed = isFixed || strings.Join(strings.Fields(edited), " ") == test.right
			}
		}
		if !isFixed {
			t.Errorf("%q does not become %q", test.wrong, test.right)
		}
	}
}
