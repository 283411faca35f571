package submission

import (
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func TestIntegrationAVariantIsKeptOnlyIfItGetsMorePoints(t *testing.T) {
	tier.Integration(t)
	needTools(t, "rustc")
	// In the edition 2021, the borrow lasts through the else, which then panics.
	const borrowing = "fn main() { let seen = std::cell::RefCell::new(None::<i64>);\n" +
		"if let Some(_) = *seen.borrow() {} else { seen.take(); }\n%s }"
	right := "print!(" + strings.ReplaceAll(replies, "%d", "{}") + ", " + rightLEO + ");"
	for _, test := range []struct {
		name, statement string
		want            result.Verdict
	}{
		{"right in 2024", right, result.Accepted},
		{"silent in 2024", "return;", result.RunTimeError},
	} {
		folder := writeTree(t, map[string]string{"main.rs": strings.Replace(borrowing, "%s", test.statement, 1)})
		got := folderGrader(t)(t, folder, false)
		hasNote := strings.Contains(strings.Join(got.Notes, " "), "Rust 2024")
		if got.Verdict != test.want || hasNote != (test.want == result.Accepted) {
			t.Errorf("%s: %s with the notes %q; want %s", test.name, got.Verdict, got.Notes, test.want)
		}
	}
}

func TestIntegrationNodeRunsTypeScriptWithoutTsx(t *testing.T) {
	tier.Integration(t)
	needTools(t, "node")
	t.Setenv("PATH", pathWith(t, "gcc", "g++", "python3", "node"))
	t.Setenv("npm_config_cache", t.TempDir())
	script := "import { format } from 'node:util'\nconst text: string = format(" + replies + ", " + rightLEO + ")\n"
	for last, want := range map[string]result.Verdict{
		"process.stdout.write(text)": result.Accepted,
		"let typo: = 1":              result.CompileFailed,
	} {
		got := folderGrader(t)(t, writeTree(t, map[string]string{"main.ts": script + last}), false)
		if got.Verdict != want {
			t.Errorf("with %q: got %s, want %s", last, got.Verdict, want)
		}
	}
}
