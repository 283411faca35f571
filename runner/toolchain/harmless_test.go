package toolchain_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/source/sourcetest"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
)

func TestSampledCommentsAndStringsDoNotChangeTheChoiceOfFiles(t *testing.T) {
	for _, p := range sourcetest.Programs() {
		choice := func(files map[string]string) string {
			root := folder(t, files)
			main := filepath.Join(root, p.Main)
			used := fmt.Sprint(refs.UsedSources(root, main, lang.OfSource(main)), refs.Referenced(main, root).Paths)
			if !strings.Contains(used, p.Helper) {
				t.Errorf("%q uses only %s", files, used)
			}
			return strings.ReplaceAll(fmt.Sprint(toolchain.Programs(root), used), root, "")
		}
		want := choice(p.Files("", ""))
		for seed := range tier.Rounds(t, 4, 120) {
			files := rapid.Custom(p.Draw).Example(int(tier.SeedFrom(seed)))
			if got := choice(files); got != want {
				t.Errorf("%q: got %s, want %s", files, got, want)
			}
		}
	}
}

func TestIntegrationOwnFilesAreNeitherUnusedNorALibrary(t *testing.T) {
	tier.Integration(t)
	needs(t, "cc", "python3")
	r := openRunner(t, runner.LevelAuto)
	for _, files := range []map[string]string{
		{"main.c": "#include \"rules.c\"\nint main(void) { answer(); }\n",
			"rules.c": "#include <stdio.h>\nvoid answer(void) { puts(\"42\"); }\n"},
		{"app/main.py": "from model.rules import answer\nprint(answer)\n", "model/rules.py": "answer = 42\n"},
	} {
		root := folder(t, files)
		p := mustDouble(t, r, toolchain.Submission{Path: root, Program: &toolchain.Programs(root)[0]})
		if len(p.Notes)+len(p.Unused) > 0 {
			t.Errorf("%q: the notes are %q, and the unused files %q", files, p.Notes, p.Unused)
		}
	}
}
