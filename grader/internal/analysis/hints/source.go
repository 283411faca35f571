package hints

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/source/sourceline"
)

// A source is the folder that holds a program's source files. Its methods detect the errors that can be
// recognized only by reading those files. A detecting method returns a hint and whether it applies.
type source struct{ folder string }

// OnlyExitCodeIsWrong reports whether a program printed the right lines, and then exited with a code other than 0.
func OnlyExitCodeIsWrong(r *trial.Run) bool {
	return r.Verdict == result.RunTimeError && r.Outcome.Ending == runner.Exited && r.FirstDiff == nil && r.StartError == nil
}

func hasWrongLine(r trial.Run) bool { return r.FirstDiff != nil }

// wrongExit returns the check for an exit status that is a fault of output, and not a crash.
func (s source) wrongExit(tolerance trial.Tolerance) check {
	return func(r *trial.Run) (string, bool) {
		if !tolerance.OverlooksExitOf(r) {
			return "", false
		}
		if r.Hidden { // a program could leak the hidden input through its exit code
			return "the program does not end with exit code 0", true
		}
		return fmt.Sprintf("the program ends with exit code %d", r.Outcome.ExitCode), true
	}
}

func (s source) exitAdvice(*trial.Run) string {
	if s.contains(voidMain, ".c") {
		return "it must end with 0. With void main the exit code is arbitrary: write int main and return 0"
	}
	return "it must end with 0"
}

// contains reports whether a source with one of the extensions matches a pattern.
func (s source) contains(pattern *regexp.Regexp, extensions ...string) bool {
	return s.find(pattern, extensions...) != ""
}

// find is like [source.contains], but returns the file and line at which the first match begins, or "".
func (s source) find(pattern *regexp.Regexp, extensions ...string) (place string) {
	_ = fs.WalkDir(os.DirFS(s.folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() && osfile.IsDependencyFolder(entry.Name()) {
			return fs.SkipDir
		}
		if !slices.Contains(extensions, path.Ext(name)) {
			return nil
		}
		text := strings.Join(sourceline.ReadLines(s.folder, name), "")
		if at := pattern.FindStringIndex(text); at != nil {
			place = fmt.Sprintf("%s:%d", path.Base(name), 1+strings.Count(text[:at[0]], "\n"))
			return fs.SkipAll
		}
		return nil
	})
	return place
}

var voidMain = regexp.MustCompile(`(?m)^\s*void\s+main\s*\(`)

var (
	// commandLine matches the code with which various languages index their command-line arguments.
	commandLine = regexp.MustCompile(`\b(?:sys\.argv|process\.argv|os\.Args)\[|\benv::args\b`)
	// missingElement matches the errors of reading an argument that was not given.
	missingElement = regexp.MustCompile(`IndexError|out of range|argument must be of type|panicked at`)
	usageLine      = regexp.MustCompile(`(?i)\Ausage:`)
)

// readsArguments detects a program that expects command-line arguments. Such a program prints a usage
// message, or fails with an index error on a line that uses the arguments. The index error alone is not
// enough, since it could come from any list.
func (s source) readsArguments(r *trial.Run) (string, bool) {
	stderr := string(r.Outcome.Stderr)
	return "the program reads the arguments of its command line",
		usageLine.MatchString(stderr) || missingElement.MatchString(stderr) && commandLine.MatchString(s.lineOfCrash(stderr)) || s.indexesJavaArguments(stderr)
}

var (
	emptyArrayInMain = regexp.MustCompile(`ArrayIndexOutOfBoundsException: (?:Index \d+ out of bounds for length 0|0)\s+at \S+\.main\(`)
	indexedName      = regexp.MustCompile(`(\w+)\s*\[`)
)

// indexesJavaArguments reports whether a Java program failed in main, on a line that indexes the parameter of main.
func (s source) indexesJavaArguments(stderr string) bool {
	if !emptyArrayInMain.MatchString(stderr) {
		return false
	}
	var names []string
	for _, match := range indexedName.FindAllStringSubmatch(s.lineOfCrash(stderr), -1) {
		names = append(names, match[1])
	}
	parameter := `\bmain\s*\(\s*(?:final\s+)?String[\s\[\].]+(?:` + strings.Join(names, "|") + `)[\s\[\]]*\)`
	return len(names) > 0 && s.contains(regexp.MustCompile(parameter), ".java")
}

// newReader matches a line of Java from its start up to an expression that creates a Scanner or an InputStreamReader on
// System.in. Such a reader buffers more input than it returns.
const newReader = `^[^/*\n]*\bnew\s+[\w.]*(?:Scanner|InputStreamReader)\s*\(\s*System\.in\b`

// severalReaders matches Java source that creates two readers on System.in (see newReader), or that creates a Scanner just to
// read one line, as in new Scanner(System.in).nextLine().
var severalReaders = regexp.MustCompile(`(?m)` + newReader + `(?:(?s:.*)` + newReader + `|\s*\)\s*\.nextLine\()`)

var (
	ownReader = regexp.MustCompile(`(?m)` + newReader)
	// readln matches a call of IO.readln, which has a reader of its own on System.in.
	readln = regexp.MustCompile(`(?m)^(?:[^/*\n]*(?:\bIO\s*(?:\.|::)\s*|[^\w./*\n]))?readln\b`)
	// ownReadln matches the declaration of a program's own method of that name.
	ownReadln = regexp.MustCompile(`\bString\s+readln\s*\(`)
)

// opensSecondReader detects a Java program that finds its input used up by an earlier Scanner. Such a program works when the
// lines are typed one by one.
func (s source) opensSecondReader(r *trial.Run) (string, bool) {
	if _, ranOut := readsPastTheEnd(r); !ranOut && !isSilent(r) {
		return "", false
	}
	if s.contains(readln, ".java") && s.contains(ownReader, ".java") && !s.contains(ownReadln, ".java") {
		return "the program reads System.in with both IO.readln and a Scanner or reader", true
	}
	return "the program creates more than one Scanner or reader on System.in", s.contains(severalReaders, ".java")
}

const secondReaderAdvice = "The first one that reads takes a whole block of the input, " +
	"so the next one misses those lines. Create one Scanner, and use it everywhere"

// lineOfCrash returns the source line at which the program crashed, or "". If the source folder is not known, it falls back on
// a line that uses sys.argv and is quoted in a Python traceback in stderr.
func (s source) lineOfCrash(stderr string) string {
	if s.folder == "" {
		return regexp.MustCompile(`(?m)^    .*\bsys\.argv\[.*`).FindString(stderr)
	}
	crash, _ := sourceline.FirstProgramLine(s.folder, sourceline.AnyStack(stderr)...)
	lines := sourceline.ReadLines(s.folder, crash.File)
	if crash.Number < 1 || crash.Number > len(lines) {
		return ""
	}
	return lines[crash.Number-1]
}
