package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader"
	"isrgrade/grader/internal/measure/faults"
	"isrgrade/reference"
)

// findings lists which kinds of claim in one report, such as "trace" or "fix", proved true and which false.
type findings struct{ confirmed, refuted []string }

func (f *findings) add(kind string, holds bool) {
	if holds {
		f.confirmed = append(f.confirmed, kind)
	} else {
		f.refuted = append(f.refuted, kind)
	}
}

// helps reports whether the student learns which rule or which line is wrong.
func (f *findings) helps() bool {
	return slices.ContainsFunc(f.confirmed, func(kind string) bool { return kind != "trace" && kind != "minimal" && kind != "condition" })
}

type auditor struct {
	binary   string
	exercise *gen.Exercise
}

func (a auditor) audit(p program) (*findings, error) {
	root, err := os.MkdirTemp("", "audit")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(root)
	faulty, err := build(root, p.file, p.source)
	if err != nil {
		return nil, err
	}
	result, err := a.check(filepath.Join(faulty.dir, p.file))
	if err != nil {
		return nil, err
	}
	found := &findings{}
	if err := a.checkCounterexample(found, faulty, result.Counterexample); err != nil {
		return nil, err
	}
	for _, claim := range result.Mistakes {
		if claim.Shown != nil && *claim.Shown {
			found.add("shown", a.shows(faulty, claim))
		}
	}
	if err := a.checkFaults(found, root, p, result); err != nil {
		return nil, err
	}
	if result.FailsWhen != nil {
		found.add("condition", a.failsOnlyWhen(faulty, result))
	}
	switch {
	case len(result.Behavior) > 0:
		found.add("account", a.predicts(faulty, result))
	case slices.ContainsFunc(result.Mistakes, func(c grader.Claim) bool { return c.Certain }):
		found.add("name", a.predicts(faulty, result))
	}
	if slices.ContainsFunc(result.Locations, func(at grader.Location) bool { return slices.Contains(p.lines, at.Line) }) {
		found.add("line", true)
	}
	return found, a.checkFixes(found, root, p, result.Locations)
}

func (a auditor) check(path string) (result grader.Result, err error) {
	cmd := exec.Command(a.binary, "check", "--format", "json", "--show-fix", "--dialect", "handout", path)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil && cmd.ProcessState.ExitCode() != 1 { // 1 means that a case failed
		return result, fmt.Errorf("%s check: %w", a.binary, err)
	}
	return result, json.Unmarshal(out, &result)
}

func (a auditor) checkCounterexample(found *findings, faulty process, example *grader.Counterexample) error {
	if example == nil {
		return nil
	}
	trace, err := a.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil {
		return err
	}
	found.add("trace", !faulty.passes(trace))
	if example.Minimal != grader.OneMinimal {
		return nil
	}
	minimal := true
	for i := range trace.Steps {
		shorter := cases.NewTrace(trace.Model, trace.Config, slices.Delete(trace.Commands(), i, i+1))
		if _, err := a.exercise.Parse("shorter", shorter.Input()); err == nil { // an invalid trace proves nothing
			minimal = minimal && faulty.passes(shorter)
		}
	}
	found.add("minimal", minimal)
	return nil
}

// shows reports whether the program's first wrong reply on the claim's trace is also the first wrong reply
// of the reference with this mistake alone.
func (a auditor) shows(faulty process, claim grader.Claim) bool {
	if claim.Counterexample == nil {
		return false
	}
	trace, err := a.exercise.Parse(claim.ID, []byte(claim.Counterexample.Trace))
	if err != nil {
		return false
	}
	words, _ := faulty.output(trace) // it may crash after that reply
	right := trace.Expected()
	mistaken := trace.RepliesOf(a.exercise.NewPlayer(reference.Mutation{Entry: a.exercise.Find(claim.ID), Variant: claim.Way}))
	for i := range right {
		if !slices.Equal(mistaken[i], right[i]) {
			want := strings.Fields(strings.Join(slices.Concat(mistaken[:i+1]...), " "))
			return len(words) >= len(want) && slices.Equal(words[:len(want)], want)
		}
	}
	return false
}

// checkFaults applies each patch that is said to belong to a fault, alone, and runs that fault's trace.
func (a auditor) checkFaults(found *findings, root string, p program, result grader.Result) error {
	for _, example := range result.Examples() {
		for _, at := range result.Locations {
			if at.Patch == nil || at.Fault != example.Fault {
				continue
			}
			trace, err := a.exercise.Parse(example.Fault, []byte(example.Trace))
			if err != nil {
				return err
			}
			fixed, err := build(root, p.file, patched(p.source, at.Patch.Line, at.Patch.Delete, at.Patch.Insert))
			if err != nil {
				return err
			}
			found.add("fault", fixed.passes(trace))
		}
	}
	return nil
}

// checkFixes applies each patch, or the joint ones together, and runs the cases that it should fix.
func (a auditor) checkFixes(found *findings, root string, p program, locations []grader.Location) error {
	builtIn, err := a.exercise.BuiltIn()
	if err != nil {
		return err
	}
	for _, at := range locations {
		if at.Patch == nil {
			continue
		}
		together := slices.DeleteFunc(slices.Clone(locations), func(other grader.Location) bool {
			return other.Patch != at.Patch && !(at.Joint && other.Joint)
		})
		// Apply the patches from the bottom up, so that the line numbers of the remaining ones stay valid.
		slices.SortFunc(together, func(a, b grader.Location) int { return b.Patch.Line - a.Patch.Line })
		source := p.source
		for _, one := range together {
			source = patched(source, one.Patch.Line, one.Patch.Delete, one.Patch.Insert)
		}
		fixed, err := build(root, p.file, source)
		if err != nil {
			return err
		}
		found.add("fix", !slices.ContainsFunc(builtIn, func(c cases.Case) bool {
			return (at.Scope == nil || slices.Contains(at.Scope.Stages, c.Stage)) && !fixed.passes(c.Trace)
		}))
	}
	return nil
}

// predicts reports whether the reference, changed as the result's mistakes and behaviors describe, prints
// the same as the program on new traces. A result does not list equivalent rewrites (correct ways to write
// a rule that change the output only together with a mistake), so predicts also tries adding up to two of
// them.
func (a auditor) predicts(faulty process, result grader.Result) bool {
	traces := append(faults.Random(a.exercise, 40_001, 15, 30), faults.Random(a.exercise, 40_002, 15, 300)...)
	var outputs [][]string
	for _, trace := range traces {
		words, _ := faulty.output(trace) // a crash shows as missing output
		outputs = append(outputs, words)
	}
	matches := func(mutations []reference.Mutation) bool {
		player := a.exercise.NewPlayer(mutations...)
		return slices.EqualFunc(traces, outputs, func(trace *cases.Trace, words []string) bool {
			return slices.Equal(words, strings.Fields(strings.Join(slices.Concat(trace.RepliesOf(player)...), " ")))
		})
	}
	var named, rewrites []reference.Mutation
	for _, claim := range result.Mistakes {
		named = append(named, reference.Mutation{Entry: a.exercise.Find(claim.ID), Variant: claim.Way})
	}
	for i, words := range a.exercise.Nameless {
		if !words.Unlisted {
			rewrites = append(rewrites, reference.Mutation{Entry: len(a.exercise.Catalogue) + i})
		}
	}
	hypotheses := [][]reference.Mutation{named}
	for _, behavior := range result.Behavior {
		hypotheses = extend(hypotheses, a.edits(behavior.Does))
	}
	once := extend(hypotheses, rewrites)
	return slices.ContainsFunc(slices.Concat(hypotheses, once, extend(once, rewrites)), matches)
}

// edits returns the edits (small changes to the reference's rules) that have the given description.
func (a auditor) edits(does string) []reference.Mutation {
	var found []reference.Mutation
	for i, words := range a.exercise.Nameless {
		entry := len(a.exercise.Catalogue) + i
		for way := 0; words.Describe != nil && way < a.exercise.Ways[entry]; way++ {
			if words.Describe(way).Does == does {
				found = append(found, reference.Mutation{Entry: entry, Variant: way})
			}
		}
	}
	return found
}

// extend returns each hypothesis with each of the mutations added.
func extend(hypotheses [][]reference.Mutation, mutations []reference.Mutation) [][]reference.Mutation {
	var all [][]reference.Mutation
	for _, hypothesis := range hypotheses {
		for _, mutation := range mutations {
			all = append(all, append(slices.Clone(hypothesis), mutation))
		}
	}
	return all
}
