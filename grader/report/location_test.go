package report_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func withLocations() result.Result {
	r := wrongAnswer()
	r.Program, r.HiddenCases = "hw/leader.py", 0
	r.Locations = []result.Location{
		{File: "leader.py", Line: 2, Evidence: result.EvidenceEdit, Source: "\tif a < b:"},
		{File: "log.py", Line: 44, Evidence: result.EvidenceWarning, Source: "follower.last_fetch_time = now", Message: "unused"},
	}
	return r
}

func wantParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("missing %q in:\n%s", part, got)
		}
	}
}

func TestTextShowsLocations(t *testing.T) {
	result := withLocations()
	write := func(w *strings.Builder) error { return report.WriteText(w, result, report.TextOptions{}) }
	wantParts(t, render(t, write), `
  source    2 | if a < b:
            Changing line 2 makes every case pass.
            44 | follower.last_fetch_time = now
            A compiler warning on line 44 of log.py may point to a fault
            (unused).
`)
	result.Locations[0].Fix, result.HiddenCases = "if a <= b:", 1
	wantParts(t, render(t, write), "every visible case pass.", "  With the change:\n            2 | if a <= b:\n")
}

func TestAnEditIsNamedWithItsKindAndItsCases(t *testing.T) {
	r := withLocations()
	scope := &result.FixScope{Stages: []string{"3-shrink"}}
	r.Locations = []result.Location{
		{File: "leader.py", Line: 2, Evidence: result.EvidenceEdit, Change: result.ChangeMove, Joint: true, Scope: scope},
		{File: "leader.py", Line: 7, Evidence: result.EvidenceEdit, Change: result.ChangeRemove, Joint: true, Scope: scope},
	}
	wantParts(t, render(t, func(w *strings.Builder) error { return report.WriteLines(w, r) }),
		"Moving a statement on line 2, together with the change on line 7, makes every case of 3-shrink pass.",
		"Removing a statement on line 7, together with the change on line 2, makes")
}

func TestAnEditThatLeavesFaultsClaimsNoCase(t *testing.T) {
	r := withLocations()
	r.Rules = []result.Rule{{ID: "leo", State: result.RuleBroken}}
	for fault, want := range map[string]string{
		"rule-leo": "the example of leo", "shrink-at-limit": "the example of shrink-at-limit",
		"early-rejoin": "one mistake", "": "one mistake",
	} {
		r.Locations[0].Fault, r.Locations[0].Scope = fault, &result.FixScope{}
		wantParts(t, render(t, func(w *strings.Builder) error { return report.WriteLines(w, r) }),
			"Changing line 2 fixes "+want+"; other mistakes remain.")
	}
	write := func(w *strings.Builder) error { return report.WriteText(w, r, report.TextOptions{}) }
	r.Rules, r.Locations[0].Fault = nil, "shrink-at-limit"
	wantParts(t, render(t, write), "Changing line 2 fixes this example; other mistakes remain.")
	r.Locations[0].Evidence, r.Locations[0].Fixed, r.Locations[0].Failed = result.EvidencePartial, 21, 25
	wantParts(t, render(t, write), "Changing line 2 fixes 21 of the 25 failing cases, so the fault may")
}

func TestALineIsNotSaidToHaveAConditionThatTheEditAdds(t *testing.T) {
	r := withLocations()
	r.Locations[0].Source, r.Locations[0].Subject = "hw = low", result.SubjectCondition
	wantParts(t, render(t, func(w *strings.Builder) error { return report.WriteLines(w, r) }), "Adding or changing a condition on line 2")
}

func TestCrashIsDistinguishedFromLoop(t *testing.T) {
	for verdict, want := range map[result.Verdict]string{
		result.RunTimeError: "The program crashed on line 2", result.TimeLimitExceeded: "does not leave the loop on line 2, or in a call there",
	} {
		r := withLocations()
		r.Locations[0].Evidence, r.Cases = result.EvidenceCrash, []result.CaseResult{{Name: "a", Verdict: verdict}}
		wantParts(t, render(t, func(w *strings.Builder) error { return report.WriteLines(w, r) }), want)
	}
}

func TestAStackOverflowIsExplained(t *testing.T) {
	r := withLocations()
	r.Locations[0].Evidence, r.Locations[0].Message = result.EvidenceCrash, result.StackOverflow
	shown := render(t, func(w *strings.Builder) error { return report.WriteLines(w, r) })
	wantParts(t, shown, "The stack overflowed", "large local array", "recursion", "in the function at line 2")
}

func TestLinesAndAnnotationsPointToLocations(t *testing.T) {
	result := withLocations()
	lines := func(w *strings.Builder) error { return report.WriteLines(w, result) }
	wantParts(t, render(t, lines), "hw/leader.py:2: Changing line 2 makes every case pass.\nhw/log.py:44: A compiler warning")
	result.Program, result.Sources = "a,b", []string{"leader.py", "log.py"}
	wantParts(t, render(t, lines), "a,b/leader.py:2: Changing line 2 of leader.py")
	wantParts(t, render(t, func(w *strings.Builder) error {
		return report.WriteGitHub(w, result, optionsOf(result), "token")
	}),
		"\n::warning file=a%2Cb/log.py,line=44,title=Where to look::A compiler")
}

func TestSARIFPointsToLocations(t *testing.T) {
	got := sarifRunOf(t, withLocations()).Results[1].Locations[0].PhysicalLocation
	if *got.ArtifactLocation.URI != "hw/log.py" || *got.Region.StartLine != 44 {
		t.Errorf("the second result is at %s:%d, want hw/log.py:44", *got.ArtifactLocation.URI, *got.Region.StartLine)
	}
}

func TestPageHighlightsLocations(t *testing.T) {
	source := result.Source{Files: []result.SourceFile{{Name: "other.py", Text: "a\nb\n"}, {Name: "leader.py", Text: "one\r\n<two>\r\nthree"}}}
	noTracks := func(string) (cases.Track, bool) { return cases.Track{}, false }
	wantParts(t, render(t, func(w *strings.Builder) error {
		return report.NewPageWriter(noTracks)(w, withLocations(), report.PageOptions{Source: source})
	}),
		"Where it is wrong: leader.py:2", "Where to look: log.py:44", "<code>a\nb\n</code>", "<details><summary>Source: <code><bdi>leader.py",
		"one\n<mark class=\"located\">&lt;two&gt;\n</mark>three")
}

func TestThePageOfAStoredResultQuotesItsLines(t *testing.T) {
	r := withLocations()
	r.Locations[1].Line = 1
	stored, err := result.ReadJSON(strings.NewReader(render(t, func(w *strings.Builder) error { return report.WriteJSON(w, r) })))
	if err != nil {
		t.Fatal(err)
	}
	source := result.Source{Files: []result.SourceFile{{Name: "leader.py", Text: "one\r\ntwo\r\n"}, {Name: "log.py", Text: "first\n"}}}
	noTracks := func(string) (cases.Track, bool) { return cases.Track{}, false }
	page := render(t, func(w *strings.Builder) error {
		return report.NewPageWriter(noTracks)(w, stored, report.PageOptions{Source: source})
	})
	wantParts(t, page, "2 | two", "1 | first", "may point to a fault")
}

func TestTheFixOfAFurtherFindingIsShownIfItWasAskedFor(t *testing.T) {
	r := twoFaults()
	r.Locations = []result.Location{{
		File: "main.py", Line: 2, Evidence: result.EvidenceEdit, Source: "if a < b:",
		Fault: "shrink-at-limit", Scope: &result.FixScope{},
	}}
	text := textOf(t, r, report.TextOptions{})
	if wantParts(t, sectionOf(text, "Summary"), "(shrink-at-limit), at main.py:2"); strings.Contains(text, "a < b") {
		t.Errorf("a further finding has more than its entry:\n%s", text)
	}
	r.Locations[0].Fix = "if a <= b:"
	wantParts(t, textOf(t, r, report.TextOptions{}), "2 | if a <= b:")
}

func TestAReportUsesNoNameThatItDoesNotShow(t *testing.T) {
	used := regexp.MustCompile(`the example of ([\w-]*)`)
	rapid.Check(t, func(rt *rapid.T) {
		r := wrongAnswer()
		faults := []string{"", "shrink-at-limit", "early-rejoin", "behavior-1", result.FaultUnexplained, result.FaultStep}
		for _, id := range strings.Fields("a b c d e f g h")[:rapid.IntRange(0, 8).Draw(rt, "rules")] {
			r.Rules = append(r.Rules, result.Rule{
				ID: id, State: result.RuleBroken, Counterexample: r.Counterexample,
				Observed: strings.Repeat("wrong ", rapid.IntRange(1, 40).Draw(rt, "words")),
				Faults:   rapid.SliceOfN(rapid.SampledFrom(faults[1:4]), 0, 1).Draw(rt, "causes"),
			})
			faults = append(faults, "rule-"+id)
		}
		early := r
		r.Locations = []result.Location{{
			File: "f", Line: 1, Source: "x", Evidence: result.EvidenceEdit, Scope: &result.FixScope{},
			Fault: rapid.SampledFrom(faults).Draw(rt, "fault"), Fix: rapid.SampledFrom([]string{"", "y"}).Draw(rt, "fix"),
		}}
		options := report.TextOptions{Verbose: rapid.Bool().Draw(rt, "verbose")}
		for _, write := range []func(*strings.Builder) error{
			func(w *strings.Builder) error { return report.WriteText(w, r, options) },
			func(w *strings.Builder) error { return report.WriteLines(w, r) },
			func(w *strings.Builder) error { return report.WriteSARIF(w, r) },
			func(w *strings.Builder) error {
				return errors.Join(report.WriteText(w, early, options),
					report.WriteAfterSearch(w, early, r, false, options))
			},
		} {
			text := strings.Join(strings.Fields(render(t, write)), " ")
			for _, match := range used.FindAllStringSubmatch(text, -1) {
				name := regexp.MustCompile(`(\(|\(breaks the rule )` + match[1] + `[,)]`)
				if !name.MatchString(used.ReplaceAllString(text, "")) {
					rt.Fatalf("no finding has the name in %q:\n%s", match[0], text)
				}
			}
		}
	})
}

func TestTheFixOfARemovalShowsWhatIsLeftOfTheLine(t *testing.T) {
	r := withLocations()
	removal := &r.Locations[0]
	removal.Change, removal.Source, removal.Fix = result.ChangeRemove, "{ in[i] = 0; break; }", "{ in[i] = 0; }"
	wantParts(t, textOf(t, r, report.TextOptions{}), "With the change:\n            2 | { in[i] = 0; }\n")
	wantParts(t, render(t, func(w *strings.Builder) error { return report.WriteLines(w, r) }), removal.Fix)
}

func TestOnlyAConfirmedLineReplacesTheCommandForTheState(t *testing.T) {
	var options report.TextOptions
	options.SaveInput = func(string) string { return "1.txt" }
	const command = "--state 1.txt"
	wantParts(t, textOf(t, flaky(), options), command)
	for evidence, want := range map[string]bool{
		result.EvidenceEdit: false, result.EvidenceNeighbor: true, result.EvidencePartial: true,
	} {
		r := wrongAnswer()
		r.Locations = []result.Location{{File: "leader.go", Line: 2, Evidence: evidence, Fault: "shrink-at-limit"}}
		if text := textOf(t, r, options); strings.Contains(text, command) != want {
			t.Errorf("%s: want the command: %t, got:\n%s", evidence, want, text)
		}
	}
}
