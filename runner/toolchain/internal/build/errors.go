package build

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/versions"
)

// CompileError reports that the compiler, or an interpreter's syntax check, rejected the program or
// reached a limit.
type CompileError struct {
	Language string
	Command  []string // the step that failed
	Output   []byte   // its output, which is untrusted
	Outcome  runner.Outcome
	Limits   runner.Limits // the limits under which the step ran
	Version  string        // the compiler's version; may be empty
	Unused   []string      // if linking failed, the C and C++ sources that were not part of the build
	Remark   string        // a further hint, if any
	// UTF16Source names a source that the tool could not read, because it is in UTF-16.
	UTF16Source string
	// NeedsVariant is set if the error is about a feature that only a [lang.Variant] supports.
	NeedsVariant bool

	code string // of a program in C or C++; see [lang.CodeOf]
}

// offlineNote is shown with a failed build whose output mentions the network.
const offlineNote = "Builds run without network: libraries must be part of what is handed in."

// networkPhrases are phrases, in lower case, that tools print when a download fails. The bare words
// "fetch" and "offline" are not listed, because compiler errors quote the student's source, which
// often contains them.
var networkPhrases = []string{
	"goproxy", "missing go.sum entry", "no required module provides", // go
	"--offline", "no matching package named", "failed to download", // cargo
	"offline mode", "could not resolve dependencies", "unknown host", "could not transfer artifact", // maven
	"could not resolve all", "could not get resource", "could not resolve plugin artifact", // gradle
	"enotfound", "eai_again", "enotcached", // npm
	"no matching distribution found", "failed to establish a new connection", // pip
	"unable to load the service index", "no packages exist with this id in source", // nuget
	"could not resolve host", "could not resolve proxy", // curl, git
	"name resolution", "name or service not known", "unknownhostexception",
	"network is unreachable", "connection refused",
}

// Note returns a hint on why the build failed, or "". There are hints for a build that needs the network, for a header or
// function that only Windows has, and for a source that the build left out. Remark is appended.
func (e *CompileError) Note() string { return strings.TrimSpace(e.cause() + " " + e.Remark) }

func (e *CompileError) cause() string {
	at := slices.IndexFunc(e.Command, func(word string) bool { return strings.HasSuffix(word, ".C") })
	if at >= 0 && e.Language == "C" {
		return "Rename " + e.Command[at] + ": with the capital extension .C, it is compiled as C++ but linked as C. " +
			"Use .c for C, or .cpp for C++."
	}
	if advice := portability.CAdvice(string(e.Output), e.code); advice != "" {
		return advice
	}
	if len(e.Unused) > 0 {
		return "The build did not use " + failure.QuoteList(e.Unused) + ". It leaves out tests, backups and files with a main function. If the program needs one of them, add a Makefile."
	}
	output := strings.ToLower(string(e.Output))
	for _, words := range networkPhrases {
		if strings.Contains(output, words) {
			return strings.TrimSpace(offlineNote + " " + lang.Named(e.Language).VendoringAdvice)
		}
	}
	return ""
}

// CourseNote returns a hint if the hosted grader of the course "Build Kafka" has a newer version of the language
// than the one that rejected the program, or "".
func (e *CompileError) CourseNote() string {
	hosted := lang.Named(e.Language).HostedVersion
	local := regexp.MustCompile(`\d+(\.\d+)*`).FindString(e.Version) // such as 3.11.2 in "Python 3.11.2"
	if e.Outcome.Ending != runner.Exited || local == "" || versions.Compare(local, hosted) >= 0 {
		return ""
	}
	return fmt.Sprintf("The course has %s %s, which accepts some code that this version rejects.", e.Language, hosted)
}

func (e *CompileError) Error() string {
	return fmt.Sprintf("%s: %s", strings.Join(e.Command, " "), e.Reason())
}

// Reason describes how the failed step ended, including any limit that it reached.
func (e *CompileError) Reason() string {
	if e.UTF16Source != "" {
		return "the file " + e.UTF16Source + " is text in UTF-16; save it as UTF-8"
	}
	switch e.Outcome.Ending {
	case runner.Exited:
		return fmt.Sprintf("ended with exit code %d", e.Outcome.ExitCode)
	case runner.Signaled:
		return "was ended by " + e.Outcome.Signal
	}
	return "was stopped at the limit of " + e.limit()
}

func (e *CompileError) limit() string {
	switch e.Outcome.Ending {
	case runner.WallLimit:
		return e.Limits.Wall.String()
	case runner.CPULimit:
		return e.Limits.CPU.String() + " of processor time"
	case runner.MemoryLimit:
		return fmt.Sprintf("%d MiB of memory", e.Limits.Memory>>20)
	case runner.OutputLimit:
		return fmt.Sprintf("%d KiB of output", e.Limits.Stdout>>10)
	case runner.ProcessLimit:
		return fmt.Sprintf("%d processes", e.Limits.Processes)
	case runner.ScratchLimit:
		return fmt.Sprintf("%d MiB of files", e.Limits.Scratch>>20)
	}
	return e.Outcome.Ending.String()
}
