package driver

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

//go:embed isrgrade_launch.py
var launchSource string

// bootScript is a Python script for "python -c". Its arguments up to "--" are pairs of a module's name and
// its source. The script loads these modules, leaves the remaining arguments in sys.argv, and calls the
// main function of the last module.
const bootScript = `import sys
while sys.argv[1] != "--":
    name, source = sys.argv.pop(1), sys.argv.pop(1)
    module = sys.modules[name] = type(sys)(name)
    exec(compile(source, name, "exec"), vars(module))
del sys.argv[1]
module.main()`

// Module is a Python module that is passed on the command line, so that it needs no file.
type Module struct{ Name, Source string }

// Python returns a command that loads the modules and calls the main function of the last one. The
// caller may append arguments to the command. Each module can import the modules before it, as well as
// the embedded module isrgrade_launch.
func Python(interpreter string, modules ...Module) []string {
	argv := []string{interpreter, "-c", bootScript, "isrgrade_launch", launchSource}
	for _, module := range modules {
		argv = append(argv, module.Name, module.Source)
	}
	return append(argv, "--")
}

// stdinLoader is the source of the Python module that [PythonFromStdin] starts. It reads a JSON list of modules from
// standard input, loads them, and calls the main function of the last one. Its argument is the size of that list in
// bytes. It reads exactly that much, so that the rest of the input is left for the loaded modules.
const stdinLoader = `import json, os, sys
def main():
    size, data = int(sys.argv.pop(1)), b""
    while len(data) < size:
        data += os.read(0, size - len(data)) or sys.exit(1)
    for each in json.loads(data):
        module = sys.modules[each["Name"]] = type(sys)(each["Name"])
        exec(compile(each["Source"], each["Name"], "exec"), vars(module))
    module.main()`

// PythonFromStdin is like [Python], but passes the modules through standard input. It is for modules that are too large
// for a command line, which Windows limits to 32 KiB. The caller must put the returned input at the start of the
// command's standard input.
func PythonFromStdin(interpreter string, modules ...Module) (argv []string, input []byte) {
	input, _ = json.Marshal(modules) // cannot fail for strings
	return append(Python(interpreter, Module{"isrgrade_load", stdinLoader}), strconv.Itoa(len(input))), input
}

// PythonArgs returns the arguments that follow the interpreter in the command of a Python program. It
// reports false if the module isrgrade_launch cannot run the program, which is the case if the command
// has a wrapper or if the script's name does not end in .py.
func (l Launch) PythonArgs() ([]string, bool) {
	if l.Wrapper != nil || !slices.Contains(l.Flags, "-m") && !strings.HasSuffix(l.Main, ".py") {
		return nil, false
	}
	return l.Argv()[1:], true
}
