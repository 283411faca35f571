package driver

import (
	"context"
	"embed"
	"fmt"
	"slices"
	"strings"

	"isrgrade/runner"
)

//go:embed node/*.cjs
var nodeFiles embed.FS

// nodeBoot is a script for "node --eval". Its arguments up to "--" are pairs of a CommonJS module's name and its
// source. It runs these modules in order, and leaves the remaining arguments in process.argv.
const nodeBoot = `{
  const words = process.argv.splice(1, process.argv.indexOf("--")), loaded = new Map();
  while (words.length > 1) {
    const [name, source] = words.splice(0, 2), module = {};
    new Function("module", "require", source)(module, (id) => loaded.get(id) || require(id));
    loaded.set("./" + name, module.exports);
  }
}`

// NodeWarm is the [WarmStart] for JavaScript and TypeScript. Its server runs the program in a new JavaScript context
// for each input. Such a context cannot write files, so the server needs no list of folders to check.
func NodeWarm(l Launch, spec runner.Spec) ServerCommand {
	if l.Wrapper != nil || slices.ContainsFunc(l.Flags, changesNodePrograms) {
		return nil
	}
	flags := []string{"--experimental-vm-modules", "--no-warnings", "--eval", nodeBoot, "--"}
	for _, name := range []string{"guard.cjs", "library.cjs", "loader.cjs", "driver.cjs"} {
		source, _ := nodeFiles.ReadFile("node/" + name) // it is embedded
		flags = append(flags, name, string(source))
	}
	return func(context.Context, runner.Runner, string) (runner.Spec, error) {
		server := spec
		server.Argv = l.Argv(append(slices.Clip(flags), "--")...)
		return server, nil
	}
}

// changesNodePrograms reports whether a flag of Node.js may do something that the server does not reproduce. Source
// maps only change stack traces, which the server refuses.
func changesNodePrograms(flag string) bool {
	name, _, _ := strings.Cut(flag, "=")
	return !slices.Contains([]string{"--enable-source-maps", "--no-warnings", "--disable-warning"}, name)
}

// NodeWarmNote returns a note for the user if the given version of Node.js, such as "v18.19.0", is too old for
// [NodeWarm]. Otherwise it returns "".
func NodeWarmNote(version string) string {
	var major, minor int
	if _, err := fmt.Sscanf(version, "v%d.%d", &major, &minor); err != nil {
		return ""
	}
	// The server needs vm.constants.DONT_CONTEXTIFY, which these versions have.
	if major > 22 || major == 22 && minor >= 8 || major == 20 && minor >= 18 {
		return ""
	}
	return "this Node.js is too old for warm runs, so grading is slower; they need 20.18 or 22.8"
}
