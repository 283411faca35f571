package toolchain

import (
	"errors"
	"os"
	"strings"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestAPrintedBuildReplacesOnlyAnExecutable(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	executable, err := fileinfo.HeadOf(self)
	t.Chdir(t.TempDir())
	err = errors.Join(
		err,
		os.WriteFile("script", []byte("#!/bin/sh\n"), 0o755),
		os.WriteFile("script-2", []byte("notes\n"), 0o644),
		os.WriteFile("built", executable, 0o755),
		os.Mkdir("folder", 0o755),
	)
	if err != nil {
		t.Fatal(err)
	}
	wants := map[string]string{"new": "new", "built": "built", "script": "script-3", "folder": "folder-2"}
	for stem, want := range wants {
		if got := outputName(stem); got != want {
			t.Errorf("outputName(%q) = %q, want %q", stem, got, want)
		}
	}
}

func TestWhichCommandRunsAProgramByHand(t *testing.T) {
	files := map[string]string{"main.py": "", "isr/main.py": "", "main.go": "", "cmd/main.go": ""}
	for _, test := range []struct {
		situation, language, main, argv string
		hasPath, callsScript            bool
		want                            string
	}{
		{"a script", "Python", "main.py", "python3 main.py", false, false, "main.py"},
		{"one with a search path", "Python", "main.py", "python3 main.py", true, false, "python3 main.py"},
		{"one with the argument -m", "Python", "main.py", "python3 main.py -m", false, false, "main.py"},
		{"a module", "Python", "isr/main.py", "python3 -m isr.main", true, false, "-m isr.main"},
		{"a module whose copy was moved", "Python", "hw/main.py", "python3 -m hw.main", true, false, ""},
		{"a project's script", "Python", "main.py", "python3 main.py", false, true, "import main as m; m.run()"},
		{"a file of Go", "Go", "main.go", "main", false, false, "go run main.go"},
		{"a package of Go", "Go", "cmd", "main", false, false, "run ./cmd"},
	} {
		b := builtFrom(t, test.language, test.main, files).build
		t.Chdir(b.dir.Src)
		b.recipe.OriginalDir, b.recipe.Language.ScriptFunction = ".", "run"
		b.recipe.Language.CallsScript = test.callsScript
		spec := runner.Spec{Argv: strings.Fields(test.argv)}
		if test.hasPath {
			spec.Env = []string{"PYTHONPATH=" + b.dir.Src}
		}
		got := strings.Join(b.manualCommands(spec).Run, " ")
		if !strings.HasSuffix(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q at the end", test.situation, got, test.want)
		}
	}
}

func TestAPrintedCommandCanBuildOutsideTheSources(t *testing.T) {
	files := map[string]string{"main.c": "", "Main.java": "", "main.py": "", "rules.py": ""}
	for language, test := range map[string]struct{ main, want string }{
		"C":      {"main.c", "-o OUT"},
		"Java":   {"Main.java", "-d OUT"},
		"Python": {"main.py", "python3 -B main.py"},
	} {
		b := builtFrom(t, language, test.main, files).build
		t.Chdir(b.dir.Src)
		b.recipe.OriginalDir, b.preparer.manualOutput = ".", "OUT"
		commands := b.manualCommands(runner.Spec{Argv: []string{"Main"}})
		if got := strings.Join(append(commands.Build, commands.Run...), " "); !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q in it", language, got, test.want)
		}
	}
}
