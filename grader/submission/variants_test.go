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

// Neither program has a word that hints at its need for the newer standard.
func TestIntegrationAProgramThatIsRightOnlyInANewerStandardGetsItsPoints(t *testing.T) {
	tier.Integration(t)
	needTools(t, "rustc")
	const cxx = "#include <cstdio>\nint leo = " + rightLEO + ";\n" +
		"struct Log { int ends[1] = {0}; auto& operator*() { return ends; } ~Log() { leo = 0; } };\n" +
		"Log read() { return {}; }\nint main() { for (int end : *read()) std::printf(" + replies + ", leo + end); }\n"
	// In the edition 2021, the temporary of an if let lives through the else.
	rust := "fn main() { let shared = std::rc::Rc::new(0);\nif let 1 = *shared.clone() {} else { print!(" +
		strings.ReplaceAll(replies, "%d", "{}") + ", " + rightLEO + " * std::rc::Rc::strong_count(&shared)); }; }"
	for name, source := range map[string]string{"main.cpp": cxx, "main.rs": rust} {
		got := folderGrader(t)(t, writeTree(t, map[string]string{name: source}), false)
		if got.Verdict != result.Accepted {
			t.Errorf("%s: got %s", name, got.Verdict)
		}
	}
}
