package sourceline

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"isrgrade/internal/tier"
	"isrgrade/runner"
)

func TestIntegrationLoopTraceNamesTheLoop(t *testing.T) {
	tier.Integration(t)
	python, err := exec.LookPath("python3")
	if err != nil || runtime.GOOS == "windows" {
		t.Skip("needs python3 with interval timers")
	}
	folder := t.TempDir()
	file := filepath.Join(folder, "main.py")
	const program = "def step(n):\n    return n\nn = 0\nwhile n < 1:\n    n = step(n)\n    n *= 2\n"
	if err := os.WriteFile(file, []byte(program), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, argv := range [][]string{{python, file}, {python, "-m", "main"}} {
		var output []byte
		frames := PythonLoop(Program{Spec: runner.Spec{Argv: argv}, Run: func(spec runner.Spec) string {
			command := exec.CommandContext(t.Context(), spec.Argv[0], spec.Argv[1:]...)
			command.Env = append(os.Environ(), "PYTHONPATH="+folder)
			output, _ = command.CombinedOutput() // the script ends the program with status 1
			return string(output)
		}})
		if got, _ := FirstOwn(folder, frames...); got.Number != 4 {
			t.Errorf("%v: got line %d, want 4; output:\n%s", argv, got.Number, output)
		}
	}
}
