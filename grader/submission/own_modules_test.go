package submission

import (
	"slices"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func TestIntegrationAProgramFindsItsOwnModulesAndMetadata(t *testing.T) {
	tier.Integration(t)
	grade := folderGrader(t)
	for name, files := range map[string]map[string]string{
		"C++": {
			"main.cpp":     "#include <stdio.h>\nimport log;\nint main() { printf(" + replies + ", leo()); }\n",
			"src/Log.ixx":  "export module log;\nexport import :end;\n",
			"src/end.cppm": "export module log:end;\nexport int leo();\n",
			"body.cpp":     "module log;\n" + cModule(rightLEO),
		},
		"Python": {
			"pyproject.toml": "[project]\nname = 'isr-leader'\nversion = '" + rightLEO + "'\n" +
				"[project.scripts]\nleader = 'leader:main'\n",
			"src/leader/__init__.py": "from importlib.metadata import version\ndef main(): " +
				pythonMain("int(version('isr-leader'))"),
		},
	} {
		if got := grade(t, writeTree(t, files), false); got.Verdict != result.Accepted {
			t.Errorf("%s: got %s: %+v %v", name, got.Verdict, got.Build, got.Hints)
		}
	}
}

func TestIntegrationCheckListsOnlyProgramsThatItCanBeGiven(t *testing.T) {
	tier.Integration(t)
	needTools(t, "cargo", "node", "make")
	grade := folderGrader(t)
	crate := func(name string) string { return "[package]\nname = '" + name + "'\nversion = '0.1.0'\n" }
	const cProgram, rustProgram = "int main(void) { return 1; }\n", "fn main() { std::process::exit(1) }\n"
	for _, test := range []struct {
		situation string
		files     map[string]string
		want      []string
	}{
		{"a workspace of Cargo", map[string]string{
			"Cargo.toml":      "[workspace]\nmembers = ['core', 'gen']\ndefault-members = ['core']\n",
			"core/Cargo.toml": crate("isr"), "core/src/main.rs": rustProgram,
			"gen/Cargo.toml": crate("gen"), "gen/src/main.rs": rustProgram,
		}, []string{"gen/src/main.rs"}},
		{"a Makefile with two executables", map[string]string{
			"Makefile": "all: leader gen\n", "leader.c": cProgram, "gen.c": cProgram,
		}, []string{"gen.c"}},
		{"an import by an alias", map[string]string{
			"package.json": `{"type": "module", "imports": {"#rules": "./lib/isr.js"}}`,
			"index.js":     "import '#rules'\n", "lib/isr.js": "process.exit(1)\n",
		}, nil},
		{"a module that is named like a backup", map[string]string{
			"main.py": "import rules_old\n", "rules_old.py": "exit(1)\n", "gen.py": "print(1)\n",
		}, []string{"gen.py"}},
	} {
		if got := grade(t, writeTree(t, test.files), true).OtherPrograms; !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}
