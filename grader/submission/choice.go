package submission

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/runner/toolchain"
)

// describeChoice records which of the programs in a submission was graded, and which others there are. Two terms
// recur in this file: a program "answers" if it prints replies, right or wrong, and a "product" is one of
// several executables or main classes that a single build makes.
func (g Grader) describeChoice(result *grader.Result, staged intake.Staged, choice intake.Choice, prepared toolchain.Prepared) {
	if !g.Local { // the submission was handed in, so an instructor will read the result
		result.GradedFile, result.GradedUpload, result.Doubts = choice.Name, choice.Upload+1, choice.Doubts // uploads count from 1
	}
	result.Notes = append(result.Notes, staged.Notes...)
	switch {
	case choice.IsPrebuilt() && len(staged.Candidates) > 1:
		result.Notes = slices.Concat(result.Notes, []string{"No source answers, so " + choice.Name + " was graded with the binaries that were handed in."}, choice.Problems)
	case result.Starter && len(choice.Problems) > 0:
		result.Notes = slices.Concat(result.Notes, []string{"The graded program, " + choice.Name + ", prints what the starter prints."}, choice.Problems)
	}
	graded, others := choice.Name, choice.Others
	if len(choice.ProductScores) > 0 {
		graded, others = prepared.Main, slices.Concat(prepared.Unused, others)
	}
	if len(others) == 0 {
		return
	}
	const maxNamed = 8
	result.Sources = []string{path.Clean(choice.Name)}
	result.Chosen = fmt.Sprintf("graded %s; also there: %s", graded, strings.Join(others[:min(len(others), maxNamed)], ", "))
	result.Hints = slices.Insert(result.Hints, 0, result.Chosen)
	if scores := choice.ProductScores; len(scores) > 1 && slices.Min(scores) != slices.Max(scores) {
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtChoice, Text: "its build makes programs that score differently: " + result.Chosen})
	}
}

// reviewChoice adds doubts, which ask the instructor whether another program should have been graded. It runs
// those programs, on hidden cases too, so it comes last: nothing that the student sees can then depend on these
// runs.
func (b *builder) reviewChoice(ctx context.Context, result grader.Result, staged intake.Staged, choice intake.Choice) (grader.Result, error) {
	if b.Local || result.Verdict == grader.JudgeError {
		return result, nil
	}
	if result.Score < result.MaxScore {
		for _, other := range b.silentPrograms { // a fault of the machine may have silenced a better program
			if fault := other.CheckMachine(ctx, b.runners[0], b.Toolchain, b.Options.Limits); fault != nil {
				return b.machineFaultResult(grader.Program{Name: b.name}, fault)
			}
		}
	}
	if result.HiddenCases == 0 || result.Score == result.MaxScore {
		choice.Rivals = nil
	}
	for _, alternative := range choice.Rivals {
		best, err := intake.Staged{Candidates: []intake.Candidate{alternative}}.Choose(ctx, b) // picks its best product
		built := b.build(ctx, best.Candidate)
		if err != nil || built.err != nil {
			continue
		}
		measured, err := b.Suite.Measure(ctx, b.runners, built.program, b.Options)
		if err != nil {
			return result, fmt.Errorf("score %s: %w", alternative.Name, err)
		}
		if !measured.Starter && measured.Score > result.Score {
			text := fmt.Sprintf("graded %s, with %s points on all cases; %s has %s", choice.Name, result.Score, alternative.Name, measured.Score)
			result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtChoice, Program: alternative.Name, Text: text})
		}
	}
	if result.Score > 0 && !result.Starter {
		return result, nil
	}
	earlier, err := staged.EarlierAttempts(ctx, b)
	result.Doubts = append(result.Doubts, earlier...)
	return result, err
}

// errorLine matches the line in which a compiler or an interpreter states an error.
var errorLine = regexp.MustCompile(`(?m)^.*(?:\berror\b.*:|Error:|undefined reference|multiple definition|\.go:\d+:\d+:).*`)

// buildProblem returns one line on why a program could not be built.
func buildProblem(err error) string {
	if compile, ok := errors.AsType[*toolchain.CompileError](err); ok {
		output := strings.TrimSpace(string(compile.Output))
		lastLine := output[strings.LastIndexByte(output, '\n')+1:]
		return fmt.Sprintf("it does not build: %.300s", strings.TrimSpace(cmp.Or(errorLine.FindString(output), lastLine, compile.Reason())))
	}
	if usage, ok := errors.AsType[*toolchain.UsageError](err); ok {
		return "it does not build: " + usage.What
	}
	return ""
}

// runProblem returns one line on how a program that prints no reply ended, or "" if it ended normally.
func runProblem(measured grader.Result, folder string) string {
	if measured = withoutFolder(measured, folder); measured.QuotedError != nil {
		return fmt.Sprintf("it crashes: %.300s", measured.QuotedError.Message)
	}
	for _, c := range measured.Cases {
		switch c.Verdict {
		case grader.Accepted, grader.WrongAnswer:
		case grader.RunTimeError:
			return "it " + c.Reason
		default: // the reason has measurements, which differ from run to run
			return strings.ReplaceAll(string(c.Verdict), "_", " ")
		}
	}
	return ""
}
