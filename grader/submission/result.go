package submission

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cases/dialect"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// buildFailureResult returns the result of a submission that could not be built or has nothing to run.
func (g Grader) buildFailureResult(ctx context.Context, r runner.Runner, built builtProgram) (result.Result, error) {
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
func (g Grader) machineFaultResult(program grader.Program, err error) (result.Result, error) {
	if machine, ok := errors.AsType[*toolchain.MachineError](err); ok {
		return g.withVersionAndSeed(g.Suite.JudgeErrorResult(program, machine)), nil
	}
	return result.Result{}, fmt.Errorf("prepare %s: %w", program.Name, err)
}

// WithoutProgram returns the result, with the verdict compile_error, for a submission that has nothing to
// run.
func (g Grader) WithoutProgram(name string, problem *toolchain.UsageError) result.Result {
	reason := problem.What
	if problem.Inside != "" {
		reason = fmt.Sprintf("%q %s", problem.Inside, problem.What)
	}
	build := result.Build{Command: result.FindingProgram, Reason: reason, Note: "Please " + problem.Remedy + "."}
	return g.withVersionAndSeed(g.Suite.CompileErrorResult(grader.Program{Name: name}, build))
}

// Refused returns the result, with the verdict compile_error, for a submission that is unsafe to open.
func (g Grader) Refused(name, reason, remedy string) result.Result {
	return g.withVersionAndSeed(g.Suite.CompileErrorResult(grader.Program{Name: name}, RefusedBuild(reason, remedy)))
}

// RefusedBuild describes a submission that is unsafe to open as a failed build, with the reason and what the student should
// do. [Grader.Refused] puts it into its result.
func RefusedBuild(reason, remedy string) result.Build {
	return result.Build{Command: result.OpeningUpload, Reason: reason, Note: "Please " + remedy + "."}
}

// Faulty returns the result, with the verdict judge_error, for a submission that could not be graded
// because of an internal error.
func (g Grader) Faulty(name string, fault error) result.Result {
	return g.withVersionAndSeed(g.Suite.JudgeErrorResult(grader.Program{Name: name}, fault))
}

func (g Grader) withVersionAndSeed(r result.Result) result.Result {
	r.Grader, r.Seed, r.Edition = g.Version, g.Seed, g.Edition
	return r
}

func failedBuild(err *toolchain.CompileError, inCourse bool) result.Build {
	command := strings.Join(suggest.ShellWords(err.Command), " ")
	if err.UTF16Source != "" { // the tool's output would only complain about each zero byte
		return result.Build{Command: command, Reason: err.Reason()}
	}
	note := err.Note()
	if inCourse {
		note = strings.TrimSpace(err.CourseNote() + " " + note)
	}
	if err.Version != "" {
		note = strings.TrimSpace("The tool was " + err.Version + ". " + note)
	}
	return result.Build{Command: command, Reason: err.Reason(), Output: string(err.Output), Note: note}
}

// courseRisks returns the risks of a program that is in a folder of the course "Build Kafka". A risk is a reason
// why the course may reject the program although it passes here. Only one track has a lesson in the course.
func (g Grader) courseRisks(r result.Result, prepared toolchain.Prepared) []result.Risk {
	if !prepared.InCourse || !dialect.HasCourse(g.Suite.Track()) {
		return nil
	}
	var all []result.Risk
	for _, risk := range prepared.Risks {
		all = append(all, result.Risk(risk))
	}
	if r.Dialect != dialect.Course {
		all = append(all, result.Risk{ID: "dialect", Text: fmt.Sprintf("It was checked in the dialect %s, not in the course's.", r.Dialect)})
	}
	if r.RestoredPoints() > 0 { // The score is high although the cases fail, so it no longer warns by itself.
		const text = "The course will reject the program until its faults of output are fixed."
		all = append(all, result.Risk{ID: "output-fault", Text: text})
	}
	return append(all, r.RunRisks...) // RunRisks are the risks that were seen in the program's runs
}

// longTypeNote returns a note about the type long, which has only 32 bits on Windows. It does so if a program in C or C++ is
// graded on Windows and makes the mistake offsets-in-32-bits. The argument system is a value of runtime.GOOS.
func longTypeNote(r result.Result, system string) []string {
	wraps := slices.ContainsFunc(r.Mistakes, func(c result.Claim) bool { return c.IsShown() && c.ID == "offsets-in-32-bits" })
	if system != "windows" || !wraps || r.Language != "C" && r.Language != "C++" {
		return nil
	}
	return []string{"On Windows, long has 32 bits, and so have the results of atol, strtol and stol. For 64 bits, use long long."}
}

// lineEndNote returns a warning if the program ends its lines with \r\n, unless result.Risks already has one.
func lineEndNote(graded result.Result) []string {
	if at := slices.IndexFunc(graded.RunRisks, func(r result.Risk) bool { return r.ID == "crlf" }); at >= 0 && graded.Risks == nil {
		return []string{graded.RunRisks[at].Text}
	}
	return nil
}

// withoutFolder removes the path of the build folder, which differs from run to run, from the
// program's error messages.
func withoutFolder(r result.Result, folder string) result.Result {
	if folder == "" {
		return r
	}
	// On Windows, the folder may also appear as a file URL, which has forward slashes.
	relative := strings.NewReplacer(folder+string(filepath.Separator), "", "file:///"+filepath.ToSlash(folder)+"/", "").Replace
	makeRelative := func(lines []string) {
		for i, line := range lines {
			lines[i] = relative(line)
		}
	}
	if len(r.Hints) > 0 {
		r.Hints = textfmt.MapStrings(r.Hints, relative)
	}
	for _, c := range r.Cases {
		if c.Evidence != nil {
			makeRelative(c.Evidence.EarlierStderr)
			makeRelative(c.Evidence.Stderr)
		}
	}
	for _, example := range counterexamples(r) {
		makeRelative(example.EarlierStderr)
		makeRelative(example.Stderr)
	}
	return r
}

// counterexamples returns every counterexample in a result. In contrast, [result.Diagnosis.Examples] returns only one
// for each fault.
func counterexamples(r result.Result) []*result.Counterexample {
	all := []*result.Counterexample{r.Counterexample}
	if r.Step != nil {
		all = append(all, r.Step.Counterexample)
	}
	if r.Crash != nil {
		all = append(all, r.Crash.Counterexample)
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
	return slices.DeleteFunc(all, func(c *result.Counterexample) bool { return c == nil })
}
