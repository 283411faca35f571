package submission

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

// plainestForm returns the program whose commands a report prints. That is the graded one without options of ours, if
// it then prints the same on each example of the report, and otherwise the graded one.
func (b *builder) plainestForm(
	ctx context.Context, c intake.Candidate, graded builtProgram, r result.Result,
) toolchain.Prepared {
	for _, variant := range graded.Variants() {
		// A variant that was compared has got further than the graded program in some case.
		if !variant.SharesBuild || b.compared[variantKey{c.Submission.Program, variant.String()}] {
			continue
		}
		plain, inputs := b.startedAs(ctx, c, variant), exampleInputs(r)
		if plain.err == nil && slices.Equal(b.outputsOf(ctx, plain, inputs), b.outputsOf(ctx, graded, inputs)) {
			return plain.Prepared
		}
	}
	return graded.Prepared
}

// exampleInputs returns the inputs of a report's examples. It leaves out those on which the program reaches the time
// limit, because [builder.isWorthBuilding] has waited for one of them already.
func exampleInputs(r result.Result) (inputs []string) {
	for _, f := range findings.List(result.WithoutHiddenCases(r)) {
		if f.Example != nil && f.Example.Verdict() != result.TimeLimitExceeded {
			inputs = lists.AppendNew(inputs, f.Example.InputText())
		}
	}
	return inputs
}

func (b *builder) outputsOf(ctx context.Context, built builtProgram, inputs []string) (outputs []string) {
	built.Spec.Secret = true // an example may derive from a hidden case
	for _, input := range inputs {
		outputs = append(outputs, b.outputOf(ctx, built, []byte(input)))
	}
	return outputs
}

// inProgramFolder rewrites the commands for the unpacked copy of a program, which is a file or a folder, so that its
// author can run them in the program's folder. It returns nil if there are none, or if they need a file outside it.
func inProgramFolder(prepared toolchain.Prepared, program string) *result.ShellCommands {
	commands := prepared.ByHand
	// A file that is handed in alone is graded under a neutral name, which javac refuses. Java runs it from source.
	if len(commands.Run) == 0 && filepath.Ext(program) == ".java" {
		isUsed := func(option string) bool { return slices.Contains(prepared.Launch.Flags, option) }
		options := lists.Filter(strings.Fields(driver.JavaSameHashes), isUsed)
		commands.Run = slices.Concat([]string{"java"}, options, []string{filepath.ToSlash(program)})
	}
	if len(commands.Run) == 0 {
		return nil
	}
	folder := program
	if osfile.IsFile(program) {
		folder = filepath.Dir(program)
	}
	var relative result.ShellCommands
	relative.Build, relative.Run = withoutPrefix(commands.Build, folder), withoutPrefix(commands.Run, folder)
	isOutside := func(word string) bool { return filepath.IsAbs(strings.TrimPrefix(word, "-I")) }
	if slices.ContainsFunc(slices.Concat(relative.Build, relative.Run), isOutside) {
		return nil
	}
	return &relative
}

// withoutPrefix makes the paths in a command relative to a folder.
func withoutPrefix(words []string, folder string) (relative []string) {
	folder = filepath.ToSlash(folder) // the words have forward slashes on every system
	for i, word := range words {
		name, isInside := strings.CutPrefix(word, folder+"/")
		// A program to run needs the "./", and so does a name that would be read as a flag.
		if !isInside || i == 0 || strings.HasPrefix(name, "-") {
			name = strings.Replace(word, folder, ".", 1)
		}
		relative = append(relative, name)
	}
	return relative
}
