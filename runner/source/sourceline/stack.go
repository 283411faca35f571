package sourceline

import (
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A StackFormat returns the frames of the stack trace in stderr, the innermost first.
type StackFormat func(stderr string) []Frame

// AnyStack tries every known format of stack trace. It is for programs whose runtime is not known.
func AnyStack(stderr string) []Frame {
	return slices.Concat(PythonStack(stderr), JavaStack(stderr), GoStack(stderr), NodeStack(stderr), RustStack(stderr))
}

// PythonStack parses a Python traceback.
func PythonStack(stderr string) []Frame {
	frames := framesMatching(`(?m)^ *File "(.+)", line (\d+)`, stderr)
	slices.Reverse(frames) // Python prints the innermost frame last
	return frames
}

// JavaStack parses a Java stack trace. For a chain of exceptions, the frames of the root cause come
// first. Each file name is prefixed with the directory of its package. The frames of the JDK itself,
// which have a module name before the class name, are omitted.
func JavaStack(stderr string) []Frame {
	var frames []Frame
	for _, exception := range slices.Backward(strings.SplitN(stderr, "\nCaused by: ", maxFrames)) {
		frames = append(frames, framesMatching(`(?m)^\tat ([^\s/(]+\([^\n/:]+\.java):(\d+)\)`, exception)...)
	}
	for i, frame := range frames {
		method, base, _ := strings.Cut(frame.File, "(") // frame.File has the form "pkg.Class.method(Class.java" here
		class := path.Dir(strings.ReplaceAll(method, ".", "/"))
		frames[i].File = path.Join(path.Dir(class), base)
	}
	return frames
}

// GoStack parses the goroutine stacks that a Go program prints when it crashes.
func GoStack(stderr string) []Frame {
	return framesMatching(`(?m)^\t(.+\.go):(\d+)(?: |$)`, stderr)
}

// NodeStack parses a Node.js stack trace. It also reads the FILE:LINE that Node prints above the error
// message, because that is the only location printed when the thrown value is not an Error. Node names
// ES modules by file URL, and NodeStack converts those to paths.
func NodeStack(stderr string) []Frame {
	frames := slices.Concat(
		framesMatching(`(?m)^    at (?:[^(\n/\\]*\(|async )?(.+\.[cm]?[jt]s):(\d+):\d+\)?(?: \{)?$`, stderr),
		framesMatching(`(?m)^(\S.*\.[cm]?[jt]s):(\d+)$`, stderr))
	for i, frame := range frames {
		if address, err := url.Parse(frame.File); err == nil && address.Scheme == "file" {
			frames[i].File = driveInURL.ReplaceAllString(address.Path, "$1")
		}
	}
	return frames
}

// driveInURL matches the slash and the Windows drive letter that begin the path of a URL such as file:///C:/main.mjs.
// The slash must be removed to get a valid file name.
var driveInURL = regexp.MustCompile(`^/([A-Za-z]:/)`)

// RustStack parses the location in a Rust panic message. It also accepts the format from before Rust
// 1.73, in which the panic's text precedes the file name.
func RustStack(stderr string) []Frame {
	return framesMatching(`(?m)^thread .* panicked at (?:'.*', )?(.+\.rs):(\d+):\d+:?$`, stderr)
}

// Mentions returns every FILE:LINE in text, in order. Most compilers and interpreters use that form.
//
// A name may have spaces and parentheses where it is clear where it begins: at the start of a line, or after one of
// the prefixes of gcc, rustc, Maven and interpreters, as in "ruby: my leader.rb:3".
func Mentions(text string) []Frame {
	const (
		prefix = `^[ \t]*(?:In file included from |from |--> |at |\[\w+\] |[\w.]+: )?`
		whole  = `[^\s":()*](?:[^\n":()]|\([^\n":()]*\))*\.\w+`
		// The optional start skips the "*** [" with which make begins a location, as in "*** [Makefile:4: all]".
		anywhere = `(?:\*\*\* \[)?([^\s"():]+):(\d+)`
	)
	pattern := regexp.MustCompile(`(?m)` + prefix + `(` + whole + `):(\d+)(?:[:,\r]|$)|` + anywhere)
	var frames []Frame
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		frames = append(frames, Frame{match[1] + match[3], lineNumber(match[2] + match[4])})
	}
	return frames
}
