package lang

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The messages are those of Node.js 26, and the first is that of Node.js 20.
func TestTsxIsAskedForOnlyIfItMayRunTheProgram(t *testing.T) {
	const plain, paths = `{}`, `{"compilerOptions": {"paths": {"@/*": ["./src/*"]}}}`
	for _, test := range []struct {
		message, config string
		want            bool
	}{
		{`TypeError [ERR_UNKNOWN_FILE_EXTENSION]: Unknown file extension ".ts"`, plain, true},
		{"SyntaxError [ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX]: TypeScript enum is not supported", plain, true},
		{"SyntaxError [ERR_INVALID_TYPESCRIPT_SYNTAX]: Unexpected token `=`", plain, false},
		{"ReferenceError: require is not defined in ES module scope", plain, true},
		{"ReferenceError: lag is not defined", plain, false},
		{"@log class A {}\n^\n\nSyntaxError: Invalid or unexpected token", plain, true},
		{"The requested module './rules.ts' does not provide an export named 'Config'", plain, true},
		{"The requested module './rules.ts' does not provide an export named 'Confg'", plain, false},
		{"The requested module 'node:fs' does not provide an export named 'PathLike'", plain, true},
		{"Cannot find module '/p/rules' imported from /p/main.ts", plain, true},
		{"Cannot find module '/p/rules.js' imported from /p/main.ts", plain, true},
		{"Cannot find module './lib'", plain, true},
		{"Cannot find module '/p/lost.ts' imported from /p/main.ts", plain, false},
		{"Cannot find package '@/model' imported from /p/main.ts", paths, true},
		{"Cannot find package 'lodash' imported from /p/main.ts", "{\n// \"paths\": {}\n}", false},
	} {
		folder := t.TempDir()
		if err := os.Mkdir(filepath.Join(folder, "lib"), 0o755); err != nil {
			t.Fatal(err)
		}
		files := map[string]string{
			"rules.ts": "export type Config = 1", "lib/index.ts": "", "tsconfig.json": test.config,
		}
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got := TypeScript().NeededVariant(test.message, folder) == "tsx"; got != test.want {
			t.Errorf("%q: tsx is needed: %v, want %v", test.message, got, test.want)
		}
	}
}

func TestANewerStandardIsTriedOnlyIfItCanChangeTheProgram(t *testing.T) {
	for _, test := range []struct {
		language, standard, code string
		want                     bool
	}{
		{"Rust", "--edition 2021", "let seen = RefCell::new(0);", true},
		{"Rust", "--edition 2021", "if let Some(line) = stdin().lines().next() {", true},
		{"Rust", "--edition 2024", "let seen = RefCell::new(0);", false},
		{"Rust", "--edition 2021", "let seen = Vec::new();", false},
		{"C++", "-std=gnu++20", "for (const std::string& w : Line(s).words()) {", true},
		{"C++", "-std=gnu++20", "for (auto w : first(split(s))) {", true},
		{"C++", "-std=gnu++2b", "for (auto w : Line(s).words()) {", false},
		{"C++", "-std=gnu++20", "for (auto w : split(s)) use(w).print();", false},
		{"C++", "-std=gnu++20", "for (auto& r : replicas) if (r.isLate(now())) {", false},
		{"C++", "-std=gnu++20", "for (std::size_t i = f(x).y; i < n; i++) {", false},
	} {
		if got := Named(test.language).Variants[0].MayDiffer(test.code, test.standard); got != test.want {
			t.Errorf("%s with %s: got %v, want %v", test.code, test.standard, got, test.want)
		}
	}
}

// Node.js runs most TypeScript by itself, so the message must not say that all of it needs tsx.
func TestAMissingTsxIsSaidToMatterOnlyForSomePrograms(t *testing.T) {
	const want = "no tsx found, which TypeScript needs for what Node.js cannot run by itself, such as an enum"
	if got := EsbuildNeed().MissingMessage("TypeScript"); !strings.HasPrefix(got, want) {
		t.Errorf("got %q; want it to begin with %q", got, want)
	}
}
