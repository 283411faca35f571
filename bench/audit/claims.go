package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
)

// The kinds of claim that a report can make.
const (
	claimTrace     = "trace"     // the program fails on the counterexample
	claimMinimal   = "minimal"   // the program passes the counterexample if any one command is removed
	claimShown     = "shown"     // the program makes a mistake on the trace that is given for that mistake
	claimFault     = "fault"     // an edit corrects the example under which its line stands
	claimExample   = "example"   // the program fails the example of a finding, with the lines that are shown
	claimTitle     = "title"     // the title of a finding agrees with the lines of its example
	claimError     = "error"     // the program crashes with the error that the summary gives
	claimFirst     = "first"     // the first finding is one of the labelled faults
	claimCondition = "condition" // the program fails only beyond the reported size
	claimSize      = "size"      // the reported size is enough to make the program fail, and nothing smaller does
	claimAccount   = "account"   // the faults that are described without a name predict the program's output
	claimName      = "name"      // the mistakes that are called certain predict the program's output
	claimSole      = "sole"      // the one fault that batch names predicts the output of every failed case
	claimLine      = "line"      // a reported line is one of the known faulty lines; other lines are not judged
	claimFix       = "fix"       // a patch makes the cases in its scope pass; if it has a scope, it breaks no rule that held
	claimRule      = "rule"      // the program breaks a rule as described
	claimHeld      = "held"      // the program breaks no rule that the report says it keeps
	claimCommand   = "command"   // a "try it" command prints the line that is shown
)

func hasClaims(p program) bool {
	return !p.isCorrect() && (p.dialect != "handout" || !strings.HasPrefix(p.name, "heldout/"))
}

// auditClaims tests the claims in the report of each faulty program, and prints the totals. Each program
// must be a single file. In a dialect other than the handout's, only the commands are tested.
func auditClaims(binary string, programs []program, wholeSet string) error {
	const workers = 1 // the search for the faulty line has a time limit, so it must not compete for the CPU
	all, err := checkAll(binary, programs, workers, func(r report, tempDir string) (*claimAudit, error) {
		exercise, _ := tracks.Find(r.track)
		a := &claimAudit{report: r, exercise: &exercise, tempDir: tempDir}
		if err := a.checkCommands(binary); err != nil || a.dialect != "handout" {
			return a, err
		}
		if err := a.run(); err != nil {
			return a, err
		}
		return a, a.checkSoleFault(binary)
	})
	if err != nil {
		return err
	}
	claims := 0
	for _, a := range all {
		claims += len(a.confirmed) + len(a.refuted)
	}
	hasFalseClaim := func(a *claimAudit) bool { return len(a.refuted) > 0 }
	fmt.Println()
	whole := where(all, func(a *claimAudit) bool { return a.dialect == "handout" })
	printShare("a certain name, an exact account or the labelled line", whole, confirmsAny(claimName, claimAccount, claimLine))
	printShare("one of these, or a true condition", whole, confirmsAny(claimName, claimAccount, claimLine, claimCondition))
	labelled := where(whole, func(a *claimAudit) bool { return a.repairs != nil })
	printShare("a true first finding", labelled, confirmsAny(claimFirst))
	printShare(fmt.Sprintf("a false claim, among %d claims", claims), all, hasFalseClaim)
	if n := len(where(all, hasFalseClaim)); n > 0 {
		return fmt.Errorf("%d reports make a false claim", n)
	}
	if wholeSet == "midwork" {
		return checkFloor("claims/midwork/first", whole, confirmsAny(claimFirst))
	}
	return nil
}

// confirmsAny returns a predicate that reports whether an audit found a true claim of one of the given kinds.
func confirmsAny(kinds ...string) func(*claimAudit) bool {
	return func(a *claimAudit) bool {
		return slices.ContainsFunc(a.confirmed, func(kind string) bool { return slices.Contains(kinds, kind) })
	}
}

// A claimAudit tests the claims of one report by running the program.
type claimAudit struct {
	report
	exercise *gen.Exercise
	tempDir  string
	text     string // the verbose text report
	// asWritten is the faulty program. In process, the faults of output that the report says it overlooks are repaired.
	asWritten, process process

	confirmed, refuted []string // the kind of each claim that proved true (confirmed) or false (refuted)
	refutations        string   // each false claim with its counterexample, for printing
}

func (a *claimAudit) String() string {
	return fmt.Sprintf("%-50s true: %-45s false: %s%s", a.name, strings.Join(a.confirmed, " "), strings.Join(a.refuted, " "), a.refutations)
}

// record notes the outcome of testing a claim of the given kind. The argument claim says what the report claims. The argument
// counterexample is the input or command that shows the claim to be false, or "" if the claim holds.
func (a *claimAudit) record(kind, claim, counterexample string) {
	if counterexample == "" {
		a.confirmed = append(a.confirmed, kind)
		return
	}
	a.refuted = append(a.refuted, kind)
	a.refutations += fmt.Sprintf("\n  false %s: %s\n      %s", kind, claim, strings.ReplaceAll(strings.TrimSpace(counterexample), "\n", "\n      "))
}

// unless returns the counterexample, or "" if the claim holds.
func unless(holds bool, counterexample string) string {
	if holds {
		return ""
	}
	return counterexample
}

// firstWhere returns the first trace that refutes a claim, with its right replies, or "" if none does.
func firstWhere(traces []*cases.Trace, refutes func(*cases.Trace) bool) string {
	if at := slices.IndexFunc(traces, refutes); at >= 0 {
		return traces[at].WithReplies().String()
	}
	return ""
}

func (a *claimAudit) run() (err error) {
	if a.asWritten, err = a.buildRepaired(a.files, nil); err != nil {
		return err
	}
	if a.process, err = a.build(); err != nil {
		return err
	}
	if err := a.checkCounterexample(a.result.Counterexample); err != nil {
		return err
	}
	for _, claim := range a.result.Mistakes {
		if claim.Shown != nil && *claim.Shown {
			example := cmp.Or(claim.Counterexample, &result.Counterexample{Trace: "(the report has no trace)"})
			a.record(claimShown, "the program makes the mistake "+claim.ID+" on this trace", unless(a.makesMistake(claim), example.Trace))
		}
	}
	if err := errors.Join(a.checkRules(), a.checkPrinted(a.text), a.checkSize()); err != nil {
		return err
	}
	if a.result.FailsWhen != nil {
		a.record(claimCondition, "the program fails only when "+a.result.FailsWhen.Text, a.refuteCondition())
	}
	switch {
	case len(a.result.Behavior) > 0:
		a.record(claimAccount, "the described faults predict the output", a.refutePrediction(a.result))
	case slices.ContainsFunc(a.result.Mistakes, func(c result.Claim) bool { return c.Certain }):
		a.record(claimName, "the named mistakes predict the output", a.refutePrediction(a.result))
	}
	if a.hasFaultyLine() {
		a.confirmed = append(a.confirmed, claimLine)
	}
	return a.checkFixes(a.result.Locations)
}

// build builds the program with the patches, and without the faults of output that the report overlooks.
func (a *claimAudit) build(patches ...*result.Patch) (process, error) {
	// Patch from the bottom up, so that the line numbers of the remaining patches stay valid.
	slices.SortFunc(patches, func(a, b *result.Patch) int { return b.Line - a.Line })
	lines := strings.Split(a.files[a.faultyFile], "\n")
	for _, patch := range patches {
		lines = slices.Replace(lines, patch.Line-1, patch.Line-1+patch.Delete, patch.Insert...)
	}
	overlooked := a.result.Hints.Overlookable()
	repairs := where(a.repairs, func(repair change) bool { return overlooked != nil && repair.isOfOutput() })
	built, err := a.buildRepaired(sources{a.faultyFile: strings.Join(lines, "\n")}, repairs)
	built.anyStatus = a.repairs != nil &&
		slices.ContainsFunc(overlooked, func(hint result.Hint) bool { return hint.Kind == result.HintExitCode })
	return built, err
}

func (a *claimAudit) buildRepaired(files sources, repairs []change) (_ process, err error) {
	for _, repair := range repairs {
		if files, err = repair.applyTo(files); err != nil {
			return process{}, err
		}
	}
	return build(a.tempDir, a.faultyFile, files[a.faultyFile])
}

// patchesWith returns the patch of a location, and that of its partner if it has one.
func patchesWith(at result.Location, all []result.Location) (patches []*result.Patch) {
	for _, other := range all {
		if other.Patch == at.Patch || at.Joint && other.Joint {
			patches = append(patches, other.Patch)
		}
	}
	return patches
}

func (a *claimAudit) checkCounterexample(example *result.Counterexample) error {
	if example == nil {
		return nil
	}
	trace, err := a.exercise.Parse("counterexample", []byte(example.Trace))
	if err != nil {
		return err
	}
	a.record(claimTrace, "the program fails this trace", unless(a.asWritten.fails(trace), example.Trace))
	if example.Minimal != result.OneMinimal { // the report does not claim that every command is needed
		return nil
	}
	var valid []*cases.Trace
	for i := range trace.Steps {
		shorter := cases.NewTrace(trace.Model, trace.Config, slices.Delete(trace.Commands(), i, i+1))
		if _, err := a.exercise.Parse("shorter", shorter.Input()); err == nil { // an invalid trace proves nothing
			valid = append(valid, shorter)
		}
	}
	a.record(claimMinimal, "the program passes its trace without any one command", firstWhere(valid, a.process.fails))
	return nil
}

// checkFixes applies each patch, and runs the cases that it should fix: all, or those of the stages in its
// Scope. Patches that are marked Joint work only together, and are applied together.
func (a *claimAudit) checkFixes(locations []result.Location) error {
	builtIn, err := a.exercise.BuiltIn()
	if err != nil {
		return err
	}
	for _, at := range locations {
		if at.Patch == nil || at.Evidence == result.EvidencePartial { // a partial fix does not say which cases it fixes
			continue
		}
		fixed, err := a.build(patchesWith(at, locations)...)
		if err != nil {
			return err
		}
		var inScope []*cases.Trace
		for _, c := range builtIn {
			if at.Scope == nil || slices.Contains(at.Scope.Stages, c.Stage) {
				inScope = append(inScope, c.Trace)
			}
		}
		counterexample := firstWhere(inScope, fixed.fails)
		if counterexample == "" && at.Scope != nil {
			counterexample = a.refuteRules(fixed, "")
		}
		a.record(claimFix, fmt.Sprintf("the change on line %d makes the cases pass, and breaks no rule", at.Line), counterexample)
	}
	return nil
}
