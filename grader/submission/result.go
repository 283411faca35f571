package submission

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/internal/dialect"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// buildFailureResult returns the result of a submission that could not be built or has nothing to run.
func (g Grader) buildFailureResult(ctx context.Context, r runner.Runner, built builtProgram) (grader.Result, error) {
	var compile *toolchain.CompileError
	var usage *toolchain.UsageError
	if !errors.As(built.err, &compile) && (!errors.As(built.err, &usage) || usage.Machine) { // not the student's fault
		return g.machineFaultResult(built.program, built.err)
	}
	// Before blaming the student, check that the compiler or interpreter works on this machine.
	if fault := built.CheckMachine(ctx, r, g.Toolchain, g.Options.Limits); fault != nil {
		return g.machineFaultResult(built.program, fault)
	}
	switch {
	case compile != nil:
		result := g.Suite.CompileErrorResult(built.program, failedBuild(compile, built.InCourse))
		result.Risks = g.courseRisks(result, built.Prepared)
		return g.withVersionAndSeed(result), nil
	case g.MissingIsZero:
		return g.WithoutProgram(built.program.Name, usage), nil
	}
	return g.machineFaultResult(built.program, built.err)
}

func isMachineFault(err error) bool { return errors.As(err, new(*toolchain.MachineError)) }

// machineFaultResult returns a result with the verdict judge_error if err is a fault of the machine,
// such as a missing compiler. It returns any other err as an error.
func (g Grader) machineFaultResult(program grader.Program, err error) (grader.Result, error) {
	if machine := (*toolchain.MachineError)(nil); errors.As(err, &machine) {
		return g.withVersionAndSeed(g.Suite.JudgeErrorResult(program, machine)), nil
	}
	return grader.Result{}, fmt.Errorf("prepare %s: %w", program.Name, err)
}

// WithoutProgram returns the result, with the verdict compile_error, for a submission that has nothing to
// run.
func (g Grader) WithoutProgram(name string, problem *toolchain.UsageError) grader.Result {
	reason := problem.What
	if problem.Inside != "" {
		reason = fmt.Sprintf("%q %s", problem.Inside, problem.What)
	}
	build := grader.Build{Command: "find the program", Reason: reason, Note: "Please " + problem.Remedy + "."}
	return g.withVersionAndSeed(g.Suite.CompileErrorResult(grader.Program{Name: name}, build))
}

// Refused returns the result, with the verdict compile_error, for a submission that is unsafe to open.
func (g Grader) Refused(name, reason, remedy string) grader.Result {
	return g.withVersionAndSeed(g.Suite.CompileErrorResult(grader.Program{Name: name}, RefusedBuild(reason, remedy)))
}

// RefusedBuild returns the failed build in the result of [Grader.Refused].
func RefusedBuild(reason, remedy string) grader.Build {
	return grader.Build{Command: "open what was handed in", Reason: reason, Note: "Please " + remedy + "."}
}

// Faulty returns the result, with the verdict judge_error, for a submission that could not be graded
// because of an internal error.
func (g Grader) Faulty(name string, fault error) grader.Result {
	return g.withVersionAndSeed(g.Suite.JudgeErrorResult(grader.Program{Name: name}, fault))
}

func (g Grader) withVersionAndSeed(result grader.Result) grader.Result {
	result.Grader, result.Seed = g.Version, g.Seed
	return result
}

func failedBuild(err *toolchain.CompileError, inCourse bool) grader.Build {
	note := err.Note()
	if inCourse {
		note = strings.TrimSpace(err.CourseNote() + " " + note)
	}
	if err.Version != "" {
		note = strings.TrimSpace("The tool was " + err.Version + ". " + note)
	}
	return grader.Build{Command: strings.Join(err.Command, " "), Reason: err.Reason(), Output: string(err.Output), Note: note}
}

// courseRisks returns the risks of a program that is in a folder of the course "Build Kafka". A risk is a reason
// why the course may reject the program although it passes here. Only one track has a lesson in the course.
func (g Grader) courseRisks(result grader.Result, prepared toolchain.Prepared) []grader.Risk {
	if !prepared.InCourse || !dialect.HasCourse(g.Suite.Track()) {
		return nil
	}
	all := slices.Clone(prepared.Risks)
	if result.Dialect != dialect.Course {
		all = append(all, grader.Risk{ID: "dialect", Text: fmt.Sprintf("It was checked in the dialect %s, not in the course's.", result.Dialect)})
	}
	return append(all, result.RunRisks...) // those that showed when the program ran
}

// longNote returns a note if a program in C or C++ has 32-bit offsets on a system where long has only that many bits.
func longNote(result grader.Result, system string) []string {
	wraps := slices.ContainsFunc(result.Mistakes, func(c grader.Claim) bool { return c.IsShown() && c.ID == "offsets-in-32-bits" })
	if system != "windows" || !wraps || result.Language != "C" && result.Language != "C++" {
		return nil
	}
	return []string{"On Windows, long has 32 bits, and so have the results of atol, strtol and stol. For 64 bits, use long long."}
}

// lineEndNote returns a warning if the program ends its lines with \r\n, unless result.Risks already has one.
func lineEndNote(result grader.Result) []string {
	if at := slices.IndexFunc(result.RunRisks, func(r grader.Risk) bool { return r.ID == "crlf" }); at >= 0 && result.Risks == nil {
		return []string{result.RunRisks[at].Text}
	}
	return nil
}

// withoutFolder removes the path of the build folder, which differs from run to run, from the
// program's error messages.
func withoutFolder(result grader.Result, folder string) grader.Result {
	if folder == "" {
		return result
	}
	relative := strings.NewReplacer(folder+string(filepath.Separator), "", "file:///"+filepath.ToSlash(folder)+"/", "").Replace // the URL is that of Windows
	makeRelative := func(lines []string) {
		for i, line := range lines {
			lines[i] = relative(line)
		}
	}
	makeRelative(result.Hints)
	if e := result.IOError; e != nil {
		result.IOError = &grader.IOError{ID: e.ID, Title: e.Title, Hint: relative(e.Hint)}
	}
	if e := result.QuotedError; e != nil {
		result.QuotedError = &grader.QuotedError{Message: relative(e.Message), Hint: relative(e.Hint)}
	}
	for _, c := range result.Cases {
		if c.Evidence != nil {
			makeRelative(c.Evidence.Stderr)
		}
	}
	for _, example := range counterexamples(result) {
		makeRelative(example.Stderr)
	}
	return result
}

// counterexamples returns all that a result holds. [grader.Result.Examples] has only one for each fault.
func counterexamples(r grader.Result) []*grader.Counterexample {
	all := []*grader.Counterexample{r.Counterexample}
	if r.Step != nil {
		all = append(all, r.Step.Counterexample)
	}
	if r.Remaining != nil {
		all = append(all, r.Remaining.Counterexample)
	}
	for _, claim := range r.Mistakes {
		all = append(all, claim.Counterexample)
	}
	for _, rule := range r.Rules {
		all = append(all, rule.Counterexample, rule.Example)
	}
	for _, behavior := range r.Behavior {
		all = append(all, behavior.Counterexample)
	}
	for _, finding := range r.Findings {
		all = append(all, finding.Counterexample)
	}
	return slices.DeleteFunc(all, func(c *grader.Counterexample) bool { return c == nil })
}
