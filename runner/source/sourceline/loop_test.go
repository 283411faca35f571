package sourceline

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/driver"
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
	for _, launch := range []driver.Launch{{Interpreter: python, Main: file}, {Interpreter: python, Flags: []string{"-m"}, Main: "main"}} {
		var output []byte
		frames := PythonLoop(Program{Launch: launch, Run: func(spec runner.Spec) string {
			command := exec.CommandContext(t.Context(), spec.Argv[0], spec.Argv[1:]...)
			command.Env = append(os.Environ(), "PYTHONPATH="+folder)
			output, _ = command.CombinedOutput() // the script ends the program with status 1
			return string(output)
		}})
		if got, _ := FirstProgramLine(folder, frames...); got.Number != 4 {
			t.Errorf("%v: got line %d, want 4; output:\n%s", launch.Argv(), got.Number, output)
		}
	}
}

// The sampler calls main itself, so this needs no Java 25.
func TestIntegrationALoopUnderAnInstanceMainIsFound(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skip("needs javac")
	}
	folder := t.TempDir()
	file := filepath.Join(folder, "Main.java")
	if err := os.WriteFile(file, []byte("class Main {\n  void main() {\n    for (long n = 0; n < 1; n *= 3) {}\n  }\n}\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	var output []byte
	run := func(spec runner.Spec) string {
		output, _ = exec.CommandContext(t.Context(), spec.Argv[0], spec.Argv[1:]...).CombinedOutput() // the sampler ends with status 1
		return string(output)
	}
	run(runner.Spec{Argv: []string{"javac", file}})
	frames := JavaLoop(Program{Scratch: t.TempDir(), Launch: driver.Launch{Interpreter: "java", Flags: []string{"-cp", folder}, Main: "Main"}, Run: run})
	if got, _ := FirstProgramLine(folder, frames...); got.Number != 3 {
		t.Errorf("got line %d, want 3; output:\n%s", got.Number, output)
	}
}
