package sourceline

import (
	"net/url"
	"path"
	"slices"
	"strings"
)

// A StackFormat returns the frames of the stack trace in stderr, the innermost first.
type StackFormat func(stderr string) []Frame

// AnyStack reads every known format, for a program whose runtime is not known.
func AnyStack(stderr string) []Frame {
	return slices.Concat(PythonStack(stderr), JavaStack(stderr), GoStack(stderr), NodeStack(stderr), RustStack(stderr))
}

// PythonStack reads a traceback.
func PythonStack(stderr string) []Frame {
	frames := framesMatching(`(?m)^ *File "(.+)", line (\d+)`, stderr)
	slices.Reverse(frames) // Python prints the innermost frame last
	return frames
}

// JavaStack returns the root cause's frames first, with each file in the folder of its package.
// It omits the JDK's frames, which have a module before the class.
func JavaStack(stderr string) []Frame {
	var frames []Frame
	for _, exception := range slices.Backward(strings.SplitN(stderr, "\nCaused by: ", maxFrames)) {
		frames = append(frames, framesMatching(`(?m)^\tat ([^\s/(]+\([^\s/():]+\.java):(\d+)\)`, exception)...)
	}
	for i, frame := range frames {
		method, base, _ := strings.Cut(frame.File, "(")
		frames[i].File = path.Join(path.Dir(path.Dir(strings.ReplaceAll(method, ".", "/"))), base)
	}
	return frames
}

// GoStack reads the stacks of goroutines.
func GoStack(stderr string) []Frame {
	return framesMatching(`(?m)^\t(.+\.go):(\d+)(?: |$)`, stderr)
}

// NodeStack also reads the line above the message, which is all that Node prints when
// the value thrown is not an Error. ES modules are named by URL.
func NodeStack(stderr string) []Frame {
	frames := slices.Concat(
		framesMatching(`(?m)^    at (?:[^(\n]*\(|async )?(.+\.[cm]?[jt]s):(\d+):\d+\)?(?: \{)?$`, stderr),
		framesMatching(`(?m)^(\S.*\.[cm]?[jt]s):(\d+)$`, stderr))
	for i, frame := range frames {
		if address, err := url.Parse(frame.File); err == nil && address.Scheme == "file" {
			frames[i].File = address.Path
		}
	}
	return frames
}

// RustStack reads the panic message, which had the text before the file until Rust 1.73.
func RustStack(stderr string) []Frame {
	return framesMatching(`(?m)^thread .* panicked at (?:'.*', )?(.+\.rs):(\d+):\d+:?$`, stderr)
}

// Mentions returns every FILE:LINE in text, in order. Most compilers and interpreters use
// that form.
func Mentions(text string) []Frame {
	return framesMatching(`([^\s"():]+):(\d+)`, text)
}
