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

func TestANewerStandardIsTriedAfterEachBuildThatLacksItsMeaning(t *testing.T) {
	for _, test := range []struct {
		language, standard string
		want               bool
	}{
		{"Rust", "--edition 2021", true},
		{"Rust", "--edition 2018", true},
		{"Rust", "", true},
		{"Rust", "--edition 2024", false},
		{"C++", "-std=gnu++20", true},
		{"C++", "-std=c++17", true},
		{"C++", "-std=gnu++14", true},
		{"C++", "-std=gnu++2a -include cstdint", true},
		{"C++", "-std=gnu++20 -frange-for-ext-temps", false},
		{"C++", "-std=gnu++2b", false},
		{"C++", "-std=gnu++23 -fmodules", false},
		{"C++", "-std=gnu++26", false},
	} {
		l := Named(test.language)
		if got := l.Variants[0].MayDiffer(l, test.standard); got != test.want {
			t.Errorf("%s with %s: got %v, want %v", test.language, test.standard, got, test.want)
		}
	}
}

// submissions.md gives the order for C#: the direct build, "dotnet build", and then Mono.
func TestEachBuildLeavesTheLaterOnesToTry(t *testing.T) {
	for used, want := range map[string]string{"": "dotnet build,Mono", "dotnet build": "Mono", "Mono": ""} {
		l, _ := Named("C#").WithVariant(used)
		var got []string
		for _, v := range l.Variants {
			got = append(got, v.Name)
		}
		if strings.Join(got, ",") != want {
			t.Errorf("after %q, the builds to try are %q; want %q", used, got, want)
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
