package submission

import (
	"strings"
	"testing"
	"time"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/toolchaintest"
)

// Each program has one line to report, marked HERE, and others that earn only style warnings.
func TestIntegrationWarningsAndOverflowsAreLocated(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct{ name, tool, says, source string }{
		{"a.c", "cc", "compiler warning", "int main(int argc, char **argv) {\n  int n = 0;\n  if (n = 1) n++; // HERE\n  return n && n > 3 || n < sizeof n;\n}\n"},
		// Only an optimized build finds this, and only if it compiles the method.
		{"a.cpp", "c++", "compiler warning", "#include <vector>\nstruct A { int a[2]; int f() {\n" +
			"  return a[5]; // HERE\n}};\nint main() { std::vector<A> all(1); return all[0].f(); }\n"},
		{"A.java", "javac", "compiler warning", "class A { public static void main(String[] a) {\n  java.util.List raw = null;\n  if (a.length > 0); // HERE\n}}\n"},
		{"a.go", "go", "self-assignment", "package main\n\nfunc main() {\n\tn := 1\n\tn = n // HERE\n}\n"},
		{"a.rs", "rustc", "unused comparison", "use std::fmt;\nfn main() {\n  let unused = (1);\n  1 == 2; // HERE\n}\n"},
		// The graded build leaves out the code under debug_assertions, so the search must not run it either.
		{"c.rs", "rustc", "subtract with overflow", "fn main() {\n  if cfg!(debug_assertions) { return; }\n  println!(\"{}\", std::env::args().count() - 2); // HERE\n}\n"},
		{"b.rs", "rustc", "subtract with overflow", "fn main() {\n  let n = std::env::args().count();\n  println!(\"{}\", n - 2); // HERE\n}\n"},
	} {
		t.Run(test.name, func(t *testing.T) {
			needTools(t, test.tool)
			g, _ := newGrader(t)
			g.LocateTime = time.Nanosecond // no edit is expected
			r := openRunner(t)
			options := toolchain.Options{CacheRoot: t.TempDir()}
			if test.tool == "go" {
				if err := toolchaintest.CopyGoLibrary(t.Context(), options.CacheRoot); err != nil {
					t.Fatal(err)
				}
			}
			prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, test.name, test.source), options)
			if err != nil {
				t.Fatal(err)
			}
			defer prepared.Close()
			right, wrong := failedOnce(result.Accepted), failedOnce(result.WrongAnswer)
			for _, result := range []*result.Result{&right, &wrong} {
				if err := g.addLocations(t.Context(), []runner.Runner{r}, prepared, result); err != nil {
					t.Fatal(err)
				}
			}
			var text strings.Builder
			if err := report.WriteFindings(&text, wrong, report.TextOptions{}); err != nil {
				t.Fatal(err)
			}
			got := strings.Join(strings.Fields(text.String()), " ")
			if len(right.Locations) > 0 || len(wrong.Locations) != 1 || !strings.Contains(got, "HERE") || !strings.Contains(got, test.says) {
				t.Errorf("a right program has %+v, and a wrong one:\n%s", right.Locations, text.String())
			}
		})
	}
}
