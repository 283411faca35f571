package sourceedit

import (
	"strings"
	"testing"
)

func TestEachLoopGetsItsCheckOnTheSameLine(t *testing.T) {
	syntax := Syntax{LoopCheck: "stop()"}
	for source, want := range map[string]string{
		" while (f(a)) { b(); }":          " while (f(a)) if (stop()) {} else  { b(); }",
		" for (;;) b();":                  " for (;;) if (stop()) {} else  b();",
		" do { a(); } while (b)\nc();":    " do { if (stop()) {}  a(); } while (b)\nc();",
		` f("for (a) b"); // while (a) b`: ` f("for (a) b"); // while (a) b`,
	} {
		if got := syntax.WithLoopLimit(source, 1); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOnlyTheHeadersOfUsedNamesAreIncluded(t *testing.T) {
	files := map[string]string{"src/a.cpp": "#include <bits/stdc++.h>\nstd::vector<int> leo;\n"}
	if !ReduceHeaders(files) || strings.Count(files["src/a.cpp"], "\n") != 2 || ReduceHeaders(files) {
		t.Errorf("want one change that keeps the lines: %q", files)
	}
	if headers := files["src/"+fewerHeadersFile]; !strings.Contains(headers, "<vector>") || strings.Contains(headers, "<map>") {
		t.Errorf("got %q, want <vector> and no <map>", headers)
	}
}
