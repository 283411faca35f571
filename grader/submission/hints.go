package submission

import (
	"strings"

	"isrgrade/grader/result"
	"isrgrade/runner/source/portability"
)

// startHintOf returns a hint if the program could not start because of how it was built or packaged, or "".
func startHintOf(r result.Result, local bool) string {
	for _, c := range r.Cases {
		if c.Verdict != result.RunTimeError || c.Evidence == nil {
			continue
		}
		if hint := startHint(strings.Join(c.Evidence.Stderr, "\n"), local); hint != "" {
			return hint
		}
	}
	return ""
}

// startHint returns a hint if standard error shows why a program could not start, or "". The argument local
// is true if the program is the user's own and was not handed in.
func startHint(stderr string, local bool) string {
	has := func(text string) bool { return strings.Contains(stderr, text) }
	_, module, _ := strings.Cut(stderr, "No module named '")
	module, _, _ = strings.Cut(module, "'")
	if has("ImportError: libtk") { // Python has the module, but the system lacks the library that it wraps.
		module = "tkinter"
	}
	switch reason := portability.PythonModule(module); {
	case reason != "":
		return reason + ": remove the import, which your editor may have added"
	case has("ReserveShadowMemoryRange") || has("Sanitizer failed to allocate"):
		return "a build with -fsanitize=address or thread reserves terabytes of memory, which the memory limit rules out; build the program without it"
	case local:
		return ""
	case has("ModuleNotFoundError"):
		return "a module is missing: hand in every file of the program, and put libraries beside it with: pip install --target . NAME"
	case has("Cannot find module") || has("Cannot find package"):
		return "a module is missing: hand in every file of the program, and the folder node_modules that npm install --omit=dev makes"
	}
	return ""
}
