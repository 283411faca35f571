package submission

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// addMissingSources lets a run decide whether a script has crashed because it did not find its modules. It repeats the
// crashed case with more access to the sources. If that changes the outcome, later builds get this access too, and the
// result is true.
func (p *pipeline) addMissingSources(
	ctx context.Context, submitted toolchain.Submission, built toolchain.Prepared, runs grader.Runs,
) bool {
	input, stderr := runs.FirstCrash()
	if input == nil {
		return false
	}
	for _, options := range built.WithMoreSources(p.Toolchain, submitted.Path, stderr) {
		extended, err := toolchain.Prepare(ctx, p.runners[0], submitted, options)
		if err != nil {
			return false // for example, the sources exceed the limits of a submission
		}
		helps := p.outputOf(ctx, built, input) != p.outputOf(ctx, extended, input)
		_ = extended.Close() // if this fails, a later build removes the leftover files
		if helps {
			p.Toolchain = options
			return true
		}
	}
	return false
}

// outputOf returns all that a program prints for an input, without the path of its build folder.
func (p *pipeline) outputOf(ctx context.Context, program toolchain.Prepared, input []byte) string {
	outcome, _ := p.runners[0].Run(ctx, program.Spec, input, p.retryOptions(true /* timedOut */).Limits)
	return strings.ReplaceAll(string(outcome.Stdout)+string(outcome.Stderr), program.Folder, "")
}

// missingPythonModule matches Python's error, and captures the last part of the module's name.
var missingPythonModule = regexp.MustCompile(`(?:No module named|cannot import name) '(?:[^']*\.)?([^'.]+)'`)

// explainMiscasedModule returns the cause if Python has not found a module whose file differs only in letter case, and
// otherwise nil. That fails on every system. In other languages it fails only on Linux, so the build forgives it.
func explainMiscasedModule(program grader.Program, r result.Result) *result.Hint {
	if r.QuotedError == nil || program.Folder == "" {
		return nil
	}
	match := missingPythonModule.FindStringSubmatch(r.QuotedError.Message)
	if match == nil {
		return nil
	}
	module, actual := match[1], ""
	_ = fs.WalkDir(os.DirFS(program.Folder), ".", func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil
		}
		stem := strings.TrimSuffix(entry.Name(), ".py")
		// Python names the file if it has found the module, but not the name in it.
		if stem != module && strings.EqualFold(stem, module) && !strings.Contains(r.QuotedError.Message, entry.Name()) {
			actual = entry.Name()
		}
		return nil
	})
	if actual == "" {
		return nil
	}
	return &result.Hint{
		Kind:    "miscased-module",
		Title:   "the letter case of a module's name",
		Problem: fmt.Sprintf("the program imports %s, but the name is %s", module, actual),
		Advice:  "Python needs the exact letter case",
	}
}
