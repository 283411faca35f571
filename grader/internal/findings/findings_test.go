package findings

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

const rightReply = "t=0 LEO=0 HW=0 ISR=5,6 WRITES=OK"

func traceWith(lagMax string) *result.Counterexample {
	return &result.Counterexample{
		Trace: "LAG_MAX " + lagMax + "\nMIN_ISR 1\nREPLICAS 5 6\nt=0 STATUS\n> " + rightReply + "\n", Line: 1,
		Expected: []string{rightReply}, Actual: []string{"t=0 LEO=0 HW=0 ISR=5 WRITES=NOT_ENOUGH_REPLICAS"},
		Verdict: result.WrongAnswer,
	}
}

// withRules returns a wrong result in which the rules with these ids are broken, in this order.
func withRules(ids ...string) result.Result {
	r := result.Result{Verdict: result.WrongAnswer}
	for _, id := range ids {
		r.Rules = append(r.Rules, result.Rule{ID: id, State: result.RuleBroken, Stage: "3-shrink", Observed: "Your program broke " + id + ".", Counterexample: traceWith(id)})
	}
	return r
}

func wantHeadings(t *testing.T, r result.Result, detailed bool, want ...string) []Finding {
	t.Helper()
	all := Of(r, detailed).Findings
	if !slices.EqualFunc(all, want, func(f Finding, part string) bool { return strings.Contains(f.Heading(), part) }) {
		t.Fatalf("got %+v, want the headings %q", all, want)
	}
	return all
}

func TestThereAreAsManyFindingsAsEditsThatMakeEveryCasePass(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		ids := []string{"a", "b", "c", "d"}
		r := withRules(ids...)
		owners := rapid.Permutation(ids).Draw(rt, "owners")[:rapid.IntRange(1, 2).Draw(rt, "edits")]
		for i, id := range owners {
			r.Locations = append(r.Locations, result.Location{File: "f", Line: i + 1, Evidence: result.EvidenceEdit, Fault: "rule-" + id})
		}
		all := Of(r, false).Findings
		if len(all) != len(owners) || len(Of(r, true).Findings) != len(ids) {
			rt.Fatalf("got %+v for the edits of %v", all, owners)
		}
		for _, f := range all {
			if want := "f:" + string(rune('1'+slices.Index(owners, f.Name))); len(f.Places) != 1 || !strings.HasSuffix(f.Places[0].String(), want) {
				rt.Fatalf("%s has the places %q, want %s", f.Name, f.Places, want)
			}
		}
	})
}

func TestAnEditSaysNothingOfAHiddenCase(t *testing.T) {
	r := withRules("a", "b")
	r.Locations = []result.Location{{Evidence: result.EvidenceEdit, Fault: "rule-a"}}
	r.Cases = []result.CaseResult{{Hidden: true, Verdict: result.WrongAnswer}}
	wantHeadings(t, r, false, "(breaks the rule a)", "(breaks the rule b)")
}

func TestACauseTakesThePlaceOfItsRulesAndAnotherFaultStays(t *testing.T) {
	r := withRules("a", "b", "c")
	r.Behavior = []result.Behavior{{Does: "it forgot"}}
	r.Rules[1].Faults, r.Rules[2].Faults = []string{"behavior-1"}, []string{"behavior-1"}
	wantHeadings(t, r, false, "it forgot", "(breaks the rule a)")
	wantHeadings(t, r, true, "it forgot", "(breaks the rule a)")
}

func TestALikelyMistakeIsOneFinding(t *testing.T) {
	r := withRules("a", "b", "c")
	r.Mistakes = []result.Claim{{ID: "slip"}}
	r.Rules[0].Faults, r.Rules[1].Faults = []string{"slip"}, []string{"slip"}
	wantHeadings(t, r, false, "(slip, likely)", "(breaks the rule c)")
}

func TestRulesOnOneFieldAreOneFinding(t *testing.T) {
	r := withRules("a", "b", "c")
	for i, field := range []string{"ISR", "WRITES", "ISR"} {
		r.Rules[i].Counterexample.Field = field
	}
	wantHeadings(t, r, false, "(breaks the rule a)", "(breaks the rule b)")
	wantHeadings(t, r, true, "(breaks the rule a)", "(breaks the rule b)", "(breaks the rule c)")
}

func TestAnEditClaimsOnlyTheExampleThatIsShown(t *testing.T) {
	r := withRules("a", "b")
	for fault, want := range map[string]string{"rule-a": "fixes this example;", "rule-b": "fixes the example of b;"} {
		r.Locations = []result.Location{{File: "f", Line: 7, Evidence: result.EvidenceEdit, Fault: fault, Scope: &result.FixScope{}}}
		if got := List(r)[indexOf(List(r), fault)].Lines[0].Text; !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in it", fault, got, want)
		}
	}
}

func TestACrashIsNotBlamedOnTheLineOfAnotherFault(t *testing.T) {
	r := withRules("a")
	r.Cases = []result.CaseResult{{Stage: "1-log", Verdict: result.RunTimeError, Evidence: &result.Evidence{}}}
	r.Locations = []result.Location{{File: "f", Line: 43, Evidence: result.EvidenceEdit, Fault: "rule-a", Scope: &result.FixScope{}}}
	all := wantHeadings(t, r, false, "crashes", "(breaks the rule a)")
	want := "Fix later: " + all[1].Title + " (breaks the rule a), perhaps at f:43"
	if got := LaterPlace(all); len(all[0].Lines) > 0 || got != want {
		t.Errorf("the crash has the lines %v, and the summary %q", all[0].Lines, got)
	}
	r.Locations = append(r.Locations, result.Location{File: "f", Line: 50, Evidence: result.EvidenceCrash, Fault: result.FaultCrash})
	if got := Summarize(r, Of(r, false).Findings, "").Places; !slices.Equal(got, []string{"Where to look: f:50"}) {
		t.Errorf("the summary has %q", got)
	}
}

func TestTheCauseOfACrashIsNotCalledItsLine(t *testing.T) {
	cause := result.Location{File: "f", Line: 4, Evidence: result.EvidenceEdit, Fault: result.FaultCrash}
	crash := result.Location{File: "f", Line: 14, Evidence: result.EvidenceCrash, Fault: result.FaultCrash}
	for want, locations := range map[string][]result.Location{
		"the program crashes, because of f:4": {cause, crash},
		"the program crashes, at f:14":        {crash},
	} {
		r := withRules()
		r.Cases = []result.CaseResult{{Stage: "1-log", Verdict: result.RunTimeError, Evidence: &result.Evidence{}}}
		r.Locations = locations
		if got := LaterEntry(List(r)[0]); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnEditThatOnlyMendsALaterRuleOrALikelyMistakeIsASuspicion(t *testing.T) {
	for _, test := range []struct {
		fault  string
		stages []string
		want   string
	}{
		{"rule-a", nil, "Where it is wrong: f:7"},
		{"rule-b", nil, "(breaks the rule b), perhaps at f:7"},
		{"rule-b", []string{"3-shrink"}, "(breaks the rule b), at f:7"},
		{"guess", nil, "(guess, likely), perhaps at f:7"},
		{"guess", []string{"3-shrink"}, "(guess, likely), at f:7"},
		{"sure", nil, "(sure), at f:7"},
	} {
		r := withRules("a", "b")
		r.Mistakes = []result.Claim{{ID: "guess", Stage: "6-high-watermark"},
			{ID: "sure", Stage: "7-min-isr", Proven: true}}
		r.Locations = []result.Location{{File: "f", Line: 7, Evidence: result.EvidenceEdit, Fault: test.fault, Scope: &result.FixScope{Stages: test.stages}}}
		s := Summarize(r, Of(r, false).Findings, "")
		if got := strings.Join(slices.Concat(s.Places, s.Later), "\n"); !strings.Contains(got, test.want) {
			t.Errorf("%+v: the summary has %q", test, got)
		}
	}
}

func TestAStageThatAnEditHelpsGetsNoLesson(t *testing.T) {
	r := withRules()
	r.Step = &result.Step{Stage: "3-shrink", Rule: "The lesson.", Counterexample: traceWith("1")}
	r.Locations = []result.Location{{File: "f", Line: 7, Evidence: result.EvidencePartial, Fault: result.FaultStep}}
	all := wantHeadings(t, r, false, "fails cases of stage 3-shrink")
	if s := Summarize(r, all, ""); len(all[0].Text) > 0 || !strings.HasPrefix(s.Next, "Fix first: ") || !slices.Equal(s.Places, []string{"Where to look: f:7"}) {
		t.Errorf("got the text %q and the summary %+v", all[0].Text, s)
	}
}

func TestAReportedFindingHasItsTextAndTrace(t *testing.T) {
	r := withRules()
	r.Findings = []result.Finding{{ID: "odd", Title: "it is odd", Text: "Make it even.", Counterexample: traceWith("1")}}
	f := wantHeadings(t, r, false, "It is odd")[0]
	if !slices.Equal(f.Text, []Paragraph{{HintLabel, "Make it even."}}) || f.Example == nil {
		t.Errorf("got %+v", f)
	}
}

func TestAFindingIsGoneOnlyIfNoTraceShowsIt(t *testing.T) {
	last, same, other := FirstFindingOf(withRules("a", "b")), withRules("a"), withRules("b")
	if last.Rule != "a" || IsGone(last, other) {
		t.Fatalf("the first finding is %+v; it must not be gone before its trace has run", last)
	}
	if same.LastFindingIsGone, other.LastFindingIsGone = true, true; IsGone(last, same) || !IsGone(last, other) {
		t.Error("want it gone only where the rule is no longer broken")
	}
}

func TestAStageThatWasNextIsNoFindingThatIsGone(t *testing.T) {
	r := withRules()
	r.Step = &result.Step{Stage: "3-shrink", Counterexample: traceWith("1")}
	if got := FirstFindingOf(r); got != (result.FirstFinding{}) {
		t.Errorf("the next stage is remembered as %+v", got)
	}
	r.Locations = []result.Location{{File: "f", Line: 7, Evidence: result.EvidencePartial, Fault: result.FaultStep}}
	if got := FirstFindingOf(r); got.Input == "" {
		t.Error("a fault in a written stage is not remembered")
	}
}

func TestAFaultInAStageIsNotDescribedByTheStagesTitle(t *testing.T) {
	r := withRules()
	r.Step = &result.Step{Stage: "6-high-watermark", Title: "the HW jumps", Counterexample: traceWith("1")}
	r.Locations = []result.Location{{File: "f", Line: 7, Evidence: result.EvidencePartial, Fault: result.FaultStep}}
	if got, want := Summarize(r, Of(r, false).Findings,
		"").Next, "Fix first: the program fails cases of stage 6-high-watermark"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestARepeatedBrokerIsReportedOnce(t *testing.T) {
	r := withRules("members")
	r.Hints = result.HintList{{Kind: result.HintRepeatedBroker, Problem: "the field ISR" + result.RepeatsBroker}}
	wantHeadings(t, r, false, "(breaks the rule members)")
	r.Hints[0].Title, r.Hints[0].FixFirst = "a broker that is listed twice", true
	wantHeadings(t, r, false, "(breaks the rule members)")
	wantHeadings(t, r, true, "listed twice", "(breaks the rule members)")
}

func TestALineStandsOnlyUnderTheExampleThatItsEditCorrects(t *testing.T) {
	r := withRules("a")
	r.Mistakes = []result.Claim{{ID: "slip", Counterexample: traceWith("1")}}
	r.Rules[0].Faults = []string{"slip"}
	for key, want := range map[string]int{"slip": 1, "rule-a": 0, "": 0} {
		r.Locations = []result.Location{{File: "f", Line: 7, Evidence: result.EvidenceEdit, Fault: key,
			Scope: &result.FixScope{}}}
		if got := wantHeadings(t, r, true, "(slip")[0]; len(got.Lines) != want {
			t.Errorf("an edit for the example of %q gives the lines %v", key, got.Lines)
		}
	}
}

func crashingIn(r result.Result, stage string, stderr ...string) result.Result {
	evidence := &result.Evidence{Stderr: stderr}
	r.Cases = append(r.Cases, result.CaseResult{Name: "c", Stage: stage, Verdict: result.RunTimeError, Evidence: evidence})
	return r
}

func TestTheSummaryOfACrashHasItsError(t *testing.T) {
	const unsupported = `Exception in thread "main" java.lang.UnsupportedOperationException`
	for stderr, want := range map[string]string{
		"Traceback:\nKeyError: 7": "crashes: KeyError: 7",
		"NotImplementedError":     "not written yet",
		"thread 'main' (7) panicked at a.rs:1:2:\nnot yet implemented\nnote: more": "not written yet",
		"thread 'main' panicked at a.rs:1:2:\nindex out of bounds\nnote: more":     "crashes: panic: index out of bounds",
		unsupported + "\n\tat Main.join(Main.java:3)":                              "not written yet",
		unsupported + "\n\tat java.base/java.util.AbstractList.add(List.java:3)":   "crashes: ",
	} {
		r := crashingIn(withRules(), "1-log", strings.Split(stderr, "\n")...)
		if got := Summarize(r, List(r), "").Next; !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %q in it", stderr, got, want)
		}
	}
}

func TestAFaultOfTheEarliestStageComesBeforeAStub(t *testing.T) {
	r := crashingIn(withRules("a"), "5-rejoin", "NotImplementedError")
	r.NextStage = "3-shrink"
	wantHeadings(t, r, true, "(breaks the rule a)", "not written yet")
	wantHeadings(t, r, false, "(breaks the rule a)", "5-rejoin is missing")
}

func TestAWrongReplyComesBeforeTheStubThatFollowsIt(t *testing.T) {
	r := crashingIn(withRules("a"), "1-log", "NotImplementedError")
	r.Crash = &result.Crash{Case: "c", AfterWrongReply: true}
	wantHeadings(t, r, false, "(breaks the rule a)", "not written yet")
}

func TestAllHintsOnOneEndingAreOneFinding(t *testing.T) {
	r := crashingIn(withRules(), "1-log", "EOFError")
	r.Hints = result.HintList{
		{Kind: result.HintExitCode, Title: "an exit code", Case: "c", Problem: "a", FixFirst: true},
		{Kind: result.HintReadsPastEnd, Title: "reading past the end", Case: "c", Problem: "b"},
		{Kind: result.HintCrash, Title: "a crash", Case: "c", Problem: "c", Quote: "EOFError"},
	}
	wantHeadings(t, r, true, "Reading past the end")
}

func TestALabelKeepsItsLetterCase(t *testing.T) {
	for text, want := range map[string]string{"t= is missing": "t= is missing", "a.py is empty": "a.py is empty",
		"it is": "It is"} {
		if got := wording.Capitalized(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestACompileErrorBeginsWithTheErrorAndNotWithAWarning(t *testing.T) {
	const output = "a.c:16:5: warning: implicit declaration\n   16 | calloc();\na.c:19:9: error: X undeclared\n"
	f := buildFailure(result.Build{Output: output})
	lines := f.Quotes[0].Lines
	if len(lines) != 3 || !strings.Contains(lines[0], "error") || f.Places[0].Lines[0] != "a.c:19" {
		t.Errorf("the report shows %q, and points to %+v", lines, f.Places)
	}
}

func TestTheSentenceAboutEveryFailedCaseNamesWhatReproducedThem(t *testing.T) {
	r := result.Result{
		Verdict: result.WrongAnswer, Score: 1000, MaxScore: 10000,
		Mistakes:  []result.Claim{{ID: "early-rejoin", Title: "the program rejoins early", ByEffect: true}},
		Behavior:  []result.Behavior{{Does: "it added 1", Mistake: "early-rejoin"}},
		SoleFault: &result.SoleFault{Evidence: result.SoleBehavior},
	}
	if got := CostlyFaultOf(r).Evidence; !strings.HasSuffix(got, "case: the program behaves as if it added 1") {
		t.Errorf("got %q", got)
	}
}

func TestTheDecidingNoteIsAlwaysAmongTheMainOnes(t *testing.T) {
	c := traceWith("500")
	c.Commands = 1
	c.Notes = []result.Note{{Step: 1, Text: "a"}, {Step: 1, Text: "b", IsDeciding: true}, {Step: 1, Text: "c"},
		{Step: 1, Text: "d"}}
	texts := func(limit int) (all string) {
		for _, note := range exampleOfTrace(c).MainNotes(limit) {
			all += note.Text
		}
		return all
	}
	for limit, want := range map[int]string{1: "b", 2: "bd", 3: "bcd", 9: "abcd"} {
		if got := texts(limit); got != want {
			t.Errorf("with room for %d, got %q, want %q", limit, got, want)
		}
	}
	// Another fault has made an earlier reply wrong, but the notes still explain the expected one.
	c.Line = 2
	c.Trace += "> " + rightReply + "\n"
	c.Expected = append(c.Expected, rightReply)
	if got := texts(9); got != "abcd" {
		t.Errorf("after a wrong reply, got %q", got)
	}
}
