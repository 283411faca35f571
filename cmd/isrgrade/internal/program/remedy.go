package program

import (
	"errors"
	"path/filepath"
	"strings"

	"isrgrade/internal/suggest"
	"isrgrade/runner/toolchain"
)

// remedyFor returns advice for checking a file that cannot be run directly, or "".
func remedyFor(path string) string {
	if beside := javaProgramsBeside(path); len(beside) > 0 {
		main := filepath.Join(filepath.Dir(path), beside[0].Name)
		return "add a main method, or check the file that has one: " + suggest.Command("check %s", main)
	}
	stem := strings.TrimSuffix(path, filepath.Ext(path))
	if strings.HasSuffix(strings.ToLower(path), ".tar.gz") {
		stem = strings.TrimSuffix(stem, filepath.Ext(stem))
	}
	file, folder := suggest.ShellWord(path), suggest.ShellWord(stem)
	check := func(args ...string) string { return suggest.Example("check %s", args) } // each needs another tool
	mkdir, unzip := "mkdir ", "unzip "+file+" -d"
	if suggest.UsesPowerShell() { // Windows has no unzip, but its tar reads that format.
		mkdir, unzip = "New-Item -ItemType Directory ", "tar -xf "+file+" -C"
	}
	// Making the folder fails if it exists, so that no file of the user is replaced.
	inNewFolder := func(command string) string { return "(" + suggest.Then(mkdir+folder, command+" "+folder) + ")" }
	unpack := func(command string) string {
		return "unpack it " + inNewFolder(command) + ", then check the folder: " + check(stem)
	}
	export := inNewFolder("jupyter nbconvert --to python " + file + " --output-dir")
	return map[string]string{
		".r":     "run it with its interpreter: " + check("--", "Rscript", path),
		".jl":    "run it with its interpreter: " + check("--", "julia", path),
		".ipynb": "export the notebook as a program " + export + ", then: " + check(stem),
		".class": "run it with Java: " + check("--", "java", "-cp", filepath.Dir(path), filepath.Base(stem)),
		".jar":   "it names no main class; if it holds sources, " + unpack(unzip),
		".zip":   unpack(unzip),
		".tar":   unpack("tar -xf " + file + " -C"),
		".gz":    unpack("tar -xf " + file + " -C"),
		".7z":    "unpack it, then check the folder: " + check(stem),
		".txt":   "give the file the extension of its language, as in leader.py",
		".trace": "give a trace with --cases, and then the program",
	}[strings.ToLower(filepath.Ext(path))]
}

// WithRemedy adds advice to an error about a file that cannot be checked directly. In a students' folder that has no
// program yet, it says how to begin.
func WithRemedy(submission toolchain.Submission, isStudentsFolder bool, err error) error {
	problem, ok := errors.AsType[*toolchain.UsageError](err)
	if !ok {
		return err
	}
	copied := *problem
	switch remedy := remedyFor(submission.Path); {
	case remedy != "" && !problem.Machine: // Machine is set if this machine is at fault
		copied.Remedy = remedy
	case isStudentsFolder && problem.NoProgram:
		copied.Remedy = "write one, or begin with a starter, as in: " + suggest.Command("starter python -o leader.py")
	default:
		return err
	}
	return &copied
}
