package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/result"
)

// This file tests the sentence of batch that one fault explains every failed case.

var soleSentence = regexp.MustCompile(`one fault explains every failed visible case: (.*)`)

// checkSoleFault grades the program as a class of one, if it has an exact diagnosis, and tests the sentence if batch
// prints it.
func (a *claimAudit) checkSoleFault(binary string) error {
	if !a.result.IsExact() || len(a.result.SimulatedMistakes())+len(a.result.Behavior) != 1 {
		return nil
	}
	dir, err := a.files.write(a.tempDir)
	if err != nil {
		return err
	}
	graded := filepath.Join(dir+"-graded", "out")
	batch := exec.Command(binary, "batch", "--config", "", "--track", a.track, dir, "-o", graded)
	out, err := batch.Output()
	if err != nil && batch.ProcessState.ExitCode() != exitCaseFailed {
		return fmt.Errorf("%s batch: %w", binary, err)
	}
	if match := soleSentence.FindSubmatch(out); match != nil {
		return a.checkSoleSentence(string(match[1]))
	}
	return nil
}

// checkSoleSentence tests that the fault that the end of the sentence names predicts the output of every failed case.
func (a *claimAudit) checkSoleSentence(fault string) error {
	builtIn, err := a.exercise.BuiltIn()
	if err != nil {
		return err
	}
	var failed []*cases.Trace
	for _, c := range builtIn {
		if a.process.fails(c.Trace) {
			failed = append(failed, c.Trace)
		}
	}
	var named result.Result
	if does, isDescribed := strings.CutPrefix(fault, "the program behaves as if "); isDescribed {
		named.Behavior = []result.Behavior{{Does: does}}
	}
	named.Mistakes = where(a.result.SimulatedMistakes(), func(claim result.Claim) bool {
		return strings.HasSuffix(fault, "("+claim.ID+")")
	})
	a.record(claimSole, "this explains every failed case: "+fault, a.refuteOn(failed, named))
	return nil
}
