package program

import (
	"errors"
	"path/filepath"
	"strings"

	"isrgrade/grader/report"
	"isrgrade/runner/toolchain"
)

// remedies maps an extension to advice on checking a file that cannot be run directly. FILE is
// replaced by the path, STEM by the path without its extension, and FOLDER and NAME by the folder and
// the last element of STEM.
var remedies = map[string]string{
	".r":     "run it with its interpreter: isrgrade check -- Rscript FILE",
	".jl":    "run it with its interpreter: isrgrade check -- julia FILE",
	".ipynb": "export the notebook as a program (jupyter nbconvert --to script FILE), then: isrgrade check STEM.py",
	".class": "run it with Java: isrgrade check -- java -cp FOLDER NAME",
	".jar":   "run it with Java: isrgrade check -- java -jar FILE",
	".zip":   "unpack it (unzip FILE -d STEM), then check the folder: isrgrade check STEM",
	".tar":   "unpack it (mkdir STEM && tar -xf FILE -C STEM), then check the folder: isrgrade check STEM",
	".gz":    "unpack it (tar -xf FILE), then check the folder that it makes",
	".7z":    "unpack it, then check the folder: isrgrade check STEM",
	".txt":   "give the file the extension of its language, as in leader.py",
}

// remedyFor returns advice for checking a file of this type, or "".
func remedyFor(path string) string {
	if beside := javaProgramsBeside(path); len(beside) > 0 {
		return "add a main method, or check the file that has one: isrgrade check " + report.ShellWord(filepath.Join(filepath.Dir(path), beside[0].Name))
	}
	extension := filepath.Ext(path)
	stem := strings.TrimSuffix(path, extension)
	return strings.NewReplacer(
		"FILE", report.ShellWord(path), "STEM", report.ShellWord(stem), "NAME", report.ShellWord(filepath.Base(stem)),
		"FOLDER", report.ShellWord(filepath.Dir(path)),
	).Replace(remedies[strings.ToLower(extension)])
}

// WithRemedy adds advice to an error about a file that cannot be checked directly.
func WithRemedy(submission toolchain.Submission, err error) error {
	var problem *toolchain.UsageError
	remedy := remedyFor(submission.Path)
	if !errors.As(err, &problem) || problem.Machine || remedy == "" { // Machine is set if this machine is at fault
		return err
	}
	copied := *problem
	copied.Remedy = remedy
	return &copied
}

// WithStarterAdvice tells a student how to begin, if err says that the students' folder has no program yet.
func WithStarterAdvice(err error) error {
	problem, ok := errors.AsType[*toolchain.UsageError](err)
	if !ok || !strings.HasPrefix(problem.What, "there is no program in this folder") {
		return err
	}
	copied := *problem
	copied.Remedy = "write one, or begin with a starter, as in: isrgrade starter python -o leader.py"
	return &copied
}
