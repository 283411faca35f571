package driver

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner"
)

// A JavacCall is a build that runs javac, in the form in which a server can repeat it.
type JavacCall struct {
	build   runner.Spec
	folder  string   // the build's working directory, with a separator at its end
	options []string // those for the JVM
	args    []string // those for the compiler
}

// ParseJavac reports false for a build that does not run javac.
func ParseJavac(build runner.Spec) (JavacCall, bool) {
	isJavac := func(word string) bool { return strings.TrimSuffix(filepath.Base(word), ".exe") == "javac" }
	at := slices.IndexFunc(build.Argv, isJavac)
	if at < 0 {
		return JavacCall{}, false
	}
	// Except on Windows, a shell enters the folder, which is its last argument before the command.
	folder := cmp.Or(build.Dir, build.Argv[max(0, at-1)])
	call := JavacCall{build: build, folder: folder + string(filepath.Separator), args: []string{"-cp", folder}}
	for _, word := range build.Argv[at+1:] {
		option, isForJVM := strings.CutPrefix(word, "-J")
		switch {
		case isForJVM:
			call.options = append(call.options, option)
		case strings.HasPrefix(word, "./"): // a source, which the server does not find in its own working directory
			call.args = append(call.args, call.folder+word)
		default:
			call.args = append(call.args, word)
		}
	}
	return call, true
}

// Server returns the command of a server that has the JVM options of this call, and may read what it may. Its messages
// are in English, since only isrgrade reads them.
func (c JavacCall) Server(ctx context.Context, host runner.Runner, java string) (runner.Spec, error) {
	classes, err := JDK{host, java, c.build.Env, c.build.Read}.driverClasses(ctx)
	argv := slices.Concat([]string{java}, c.options, []string{"-Duser.language=en", "-cp", classes})
	read := append(slices.Clip(c.build.Read), classes)
	return runner.Spec{Argv: append(argv, "isrgrade.Driver$Compiler"), Env: c.build.Env, Read: read}, err
}

// Request returns the input that makes a server run this call.
func (c JavacCall) Request() []byte { return []byte(strings.Join(c.args, "\x00")) }

// Messages returns the server's answer to [JavacCall.Request] with the paths that the build would have printed.
func (c JavacCall) Messages(answer []byte) []byte {
	return []byte(strings.ReplaceAll(string(answer), c.folder, ""))
}
