package toolchain

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner"
)

// ShellCommands are the commands that a user would type in the current directory to build and run a
// program. The arguments are untrusted and not quoted.
type ShellCommands struct {
	Build []string // empty when there is nothing to build
	Run   []string // empty when the commands are not known
}

// byHand returns the commands that build and run the original files of r.
func byHand(w buildDir, r recipe, spec runner.Spec, args []string) ShellCommands {
	l := r.language
	if l.handRun == "" || len(r.sources) == 0 {
		return ShellCommands{}
	}
	folder := filepath.Join(r.origin, strings.TrimPrefix(w.dir, w.src))
	var sources []string
	for _, source := range r.sources {
		original := filepath.Join(folder, source)
		if !isFile(original) { // a package, or a copy that had to be renamed
			return ShellCommands{}
		}
		sources = append(sources, asArgument(original))
	}
	marks := map[string]string{
		"{main}":    sources[0],
		"{./main}":  asCommand(sources[0]),
		"{folder}":  asArgument(folder),
		"{stem}":    strings.TrimSuffix(sources[0], filepath.Ext(sources[0])),
		"{program}": asCommand(strings.TrimSuffix(sources[0], filepath.Ext(sources[0]))),
		"{product}": spec.Argv[len(spec.Argv)-1],
	}
	commands := ShellCommands{Build: expand(l.handBuild, marks, sources), Run: expand(l.handRun, marks, sources)}
	if l.handRun == "{./main}" {
		commands.Run = withInterpreter(commands.Run[0])
	}
	commands.Run = slices.Concat(commands.Run, args)
	return commands
}

// withInterpreter prefixes a script that is not executable with the interpreter of its shebang.
func withInterpreter(program string) []string {
	info, err := os.Stat(program)
	if err != nil || isExecutable(info) {
		return []string{program}
	}
	head, err := headOf(program)
	if err != nil || kindOf(head) != scriptFile {
		return []string{program}
	}
	return append(shebang(head), program)
}

// asArgument keeps a path from being read as a flag.
func asArgument(path string) string {
	if strings.HasPrefix(path, "-") {
		return "./" + path
	}
	return path
}

// asCommand keeps a path from being looked up on the search path.
func asCommand(path string) string {
	if hasFolder(path) {
		return path
	}
	return "./" + path
}
