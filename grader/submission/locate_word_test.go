package submission

import (
	"strings"
	"testing"

	"isrgrade/grader/internal/analysis/locate"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner/toolchain"
)

func TestAMisspelledWordThatOccursOnceGetsItsLine(t *testing.T) {
	needTools(t, "python3")
	const reply = "t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK"
	g, _ := newGrader(t)
	r := openRunner(t)
	for _, test := range []struct {
		name, right, printed, source string
		line                         int // 0 for none
	}{
		{"a missing letter", "WRITES", "WRITE", "a = 1\nb = 'WRITE=OK'", 2},
		{"a comment has it too", "LEO", "LOE", "# LOE\nb = '\\nLOE='", 2},
		{"a docstring has it too", "LEO", "LOE", "'''Prints\n\nLOE\n'''\nb = 'LOE='", 5},
		{"only a docstring has it", "LEO", "LOE", "def f():\n    'the LOE'\n    pass", 0},
		{"an argument has its own line", "LEO", "LOE", "b = str(\n    'LOE='\n)", 2},
		{"a string has several lines", "LEO", "LOE", "b = '''\nLOE=\n'''", 2},
		{"a short word is part of other text", "OK", "<method writes of Leader>", "a = 'list of ids'", 0},
		{"a short word is in its place", "OK", "KO", "a = 'KO'", 1},
		{"a variable has that name", "LEO", "leo", "leo = 1\nb = f'leo={leo}'", 2},
		{"it is a name in the code", "OK", "OKAY", "OKAY = 1", 1},
		{"two strings have it", "LEO", "LOE", "a = 'LOE'\nb = 'LOE'", 0},
		{"it is part of a longer word", "LEO", "LOE", "a = 'ALOE LOES'", 0},
		{"it is another value", "OK", "NOT_ENOUGH_REPLICAS", "a = 'NOT_ENOUGH_REPLICAS'", 0},
		{"it is a right word in the wrong place", "OK", "HW", "a = 'HW'", 0},
		{"it resembles only a word that was printed", "HW=0", "HW=no", "a = 'no'", 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			submission := fileSubmission(t, "a.py", test.source)
			prepared, err := toolchain.Prepare(t.Context(), r, submission, toolchain.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer prepared.Close()
			expected, actual := []string{reply}, []string{strings.Replace(reply, test.right, test.printed, 1)}
			graded := result.Result{
				Verdict: result.WrongAnswer,
				Counterexample: &result.Counterexample{
					Trace: "LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n", Commands: 1, Line: 1,
					Expected: expected, Actual: actual, Verdict: result.WrongAnswer,
					Difference: &result.Difference{Step: 1, Expected: expected, Actual: actual},
				},
			}
			line := 0
			for _, location := range g.wordLocations(prepared, graded) {
				line = location.Line
			}
			if line != test.line {
				t.Errorf("got line %d, want %d", line, test.line)
			}
		})
	}
}

func TestIntegrationAProjectThatMakeBuildsHasNoLineOfAWord(t *testing.T) {
	tier.Integration(t)
	needTools(t, "make")
	folder := writeTempFile(t, "Makefile", "leader:\n\techo '#!/bin/sh' > leader && chmod +x leader\n")
	submission := toolchain.Submission{Path: folder}
	prepared, err := toolchain.Prepare(t.Context(), openRunner(t), submission, toolchain.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer prepared.Close()
	if location, found := locate.Word(prepared, "echo"); found {
		t.Errorf("got %+v", location)
	}
}

func TestASearchThatRanOutOfTimeIsMentionedOnlyWithoutALine(t *testing.T) {
	const row = "\nThe search for the line ran out of time.\n"
	r := result.Result{
		Verdict:        result.WrongAnswer,
		SearchNote:     "The search for the line ran out of time after 20 s; set ISRGRADE_LOCATE_TIME=2m.",
		SearchTimedOut: true,
	}
	for _, lines := range [][]result.Location{nil, {{File: "a.py", Line: 1, Evidence: result.EvidenceCrash}}} {
		r.Locations = lines
		var text strings.Builder
		err := report.WriteText(&text, r, report.TextOptions{})
		if err != nil || strings.Contains(text.String(), row) != (lines == nil) {
			t.Errorf("with the lines %v, the report is %q, %v", lines, text.String(), err)
		}
	}
}
