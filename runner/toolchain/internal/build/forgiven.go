package build

import (
	"bytes"
	"regexp"
	"slices"
)

// locatedError matches an error of a compiler or a linker. The group that matches identifies the error among builds
// with different flags, which may word it differently.
var locatedError = regexp.MustCompile(`(?m)^(\S.*?:\d+):(?:\d+:)? (?:fatal )?error\b|^(\S.*?\.go:\d+):|` +
	`^.*((?:undefined reference to|multiple definition of) [^;\n]*)|^.*\[ERROR\].*\s+(\S.*?:\d+:\d+):`)

// withoutForgivenErrors is given the rejections of one program: that of the usual build, and then those of ever more
// lenient builds. It returns the first one that has an error which all later ones have too, beginning with that error.
// The errors before it cost no points.
func withoutForgivenErrors(rejections []*CompileError) *CompileError {
	errorsOf := make([][]string, len(rejections))
	for i, rejection := range rejections {
		for _, match := range locatedError.FindAllSubmatch(rejection.Output, -1) {
			errorsOf[i] = append(errorsOf[i], string(bytes.Join(match[1:], nil)))
		}
	}
	for i, rejection := range rejections {
		at := slices.IndexFunc(errorsOf[i], func(id string) bool {
			// A build without any such error has not read the program, as when the compiler does not know a flag.
			forgives := func(later []string) bool { return len(later) > 0 && !slices.Contains(later, id) }
			return !slices.ContainsFunc(errorsOf[i+1:], forgives)
		})
		if at > 0 {
			rejection.Output = rejection.Output[locatedError.FindAllIndex(rejection.Output, at+1)[at][0]:]
		}
		if at >= 0 {
			return rejection
		}
	}
	return rejections[0]
}

// errorWithMessage matches the position and the message of an error of gcc, clang or rustc, but none of a linker.
var errorWithMessage = regexp.MustCompile(`(?m)^\S.*?:\d+:\d+: (?:fatal )?error: .*|^error\b.*\n\s*--> .*`)

// hasOnlySomeErrorsOf reports whether the errors in a compiler's output are a proper subset of those in other.
func hasOnlySomeErrorsOf(output, other []byte) bool {
	errs := errorWithMessage.FindAllString(string(output), -1)
	others := errorWithMessage.FindAllString(string(other), -1)
	isNew := func(text string) bool { return !slices.Contains(others, text) }
	return len(errs) < len(others) && !slices.ContainsFunc(errs, isNew)
}

// getsFurtherThan reports whether a compiler's output has fewer errors than other, and lacks the first of those.
func getsFurtherThan(output, other []byte) bool {
	errs := errorWithMessage.FindAllString(string(output), -1)
	others := errorWithMessage.FindAllString(string(other), -1)
	return len(errs) < len(others) && !slices.Contains(errs, others[0])
}
