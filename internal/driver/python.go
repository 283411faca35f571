package driver

import (
	_ "embed"
	"slices"
	"strings"
)

//go:embed isrgrade_launch.py
var launch string

// boot loads the modules that follow it as arguments (name, source, ...) up to "--", leaves the
// other arguments in sys.argv, and calls the last module's main.
const boot = `import sys
while sys.argv[1] != "--":
    name, source = sys.argv.pop(1), sys.argv.pop(1)
    module = sys.modules[name] = type(sys)(name)
    exec(compile(source, name, "exec"), vars(module))
del sys.argv[1]
module.main()`

// Module is a Python module that is passed on the command line, so that it needs no file.
type Module struct{ Name, Source string }

// Python returns the command that calls main in the last module; arguments may be appended.
// A module can import those before it, and isrgrade_launch.
func Python(interpreter string, modules ...Module) []string {
	argv := []string{interpreter, "-c", boot, "isrgrade_launch", launch}
	for _, module := range modules {
		argv = append(argv, module.Name, module.Source)
	}
	return append(argv, "--")
}

// PythonArgs returns what follows the interpreter in the command of a Python program. It reports
// false if isrgrade_launch cannot run the program: one with a wrapper, or a script not named *.py.
func (l Launch) PythonArgs() ([]string, bool) {
	if l.Wrapper != nil || !slices.Contains(l.Flags, "-m") && !strings.HasSuffix(l.Main, ".py") {
		return nil, false
	}
	return l.Argv()[1:], true
}
