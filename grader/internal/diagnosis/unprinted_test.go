package diagnosis_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// missingReply returns the line that is missing in the example of a mistake, or "" if that shows something else.
func missingReply(t *testing.T, suite *testSuite, mistake mistakesearch.Hypothesis) string {
	t.Helper()
	example, err := suite.engine().Example(t.Context(), mistake[0])
	if err != nil {
		t.Fatal(err)
	}
	c := trial.NewCase(cases.Case{Trace: example.Trace})
	trimmed := func(output string) string { return strings.TrimPrefix(output, "\n") }
	run := simulatedRuns(suite, []trial.Case{c}, trimmed, mistake...)[0]
	if d := run.Difference(); d.Kind == result.DifferenceMissing {
		return d.Expected[0]
	}
	return ""
}

// Each program leaves out the replies that the mistake delays or replaces, and so is never seen to do either.
func TestSampledAProgramThatOnlyOmitsAReplyIsNotGivenTheNameOfAMistake(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		for entry, metadata := range suite.exercise.Catalogue {
			mistake, model := mistakesearch.Hypothesis{{Entry: entry}}, suite.exercise.Model
			missing := missingReply(t, suite, mistake)
			if missing == "" || metadata.ID != "acks-one-waits" && !tier.Sample(t, metadata.ID) {
				continue
			}
			program := scriptedProgram{simulatedProgram(suite), func(trace *cases.Trace) []string {
				kept := suite.engine().Lines(mistake, trace)
				return slices.DeleteFunc(slices.Concat(trace.Expected()...), func(line string) bool {
					isConcerned := trial.KindOfReply(model, line) == trial.KindOfReply(model, missing)
					return isConcerned && !slices.Contains(kept, line)
				})
			}}
			printsWrongLine := func(c trial.Case) bool {
				isWrong := func(line string) bool { return !slices.Contains(c.Expected, line) }
				return slices.ContainsFunc(suite.engine().Lines(mistake, c.Trace), isWrong)
			}
			t.Run(metadata.ID, func(t *testing.T) {
				// If the mistake does nothing but omit replies, the program does make it.
				want := !slices.ContainsFunc(suite.cases, printsWrongLine)
				if r := gradeProgram(t, suite, program); claimed(r, metadata.ID) != want {
					t.Errorf("named %v; want it among them: %t", ids(r), want)
				}
			})
		}
	})
}

func TestSampledAKindOfLineThatIsNeverPrintedIsTheFirstFinding(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		var names []string
		for _, shape := range suite.exercise.Grammar.Replies {
			names = append(names, shape.Name)
		}
		// The mistake resign-closes-nothing says just that the program never prints CLOSED.
		names = slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "CLOSED" })
		for _, name := range names {
			isAlwaysTested := suite.exercise.ID == "produce" && name == "PRODUCE"
			if len(names) > 1 && (isAlwaysTested || tier.Sample(t, name)) {
				t.Run(name, func(t *testing.T) { checkNeverPrinted(t, suite, name) })
			}
		}
	})
}

// With further faults, several mistakes together can reproduce all output of a program that never answers.
func TestAKindOfLineThatIsNeverPrintedComesBeforeOtherFaults(t *testing.T) {
	t.Parallel()
	suite := suiteOfTrack(t, "produce")
	var others mistakesearch.Hypothesis
	for _, id := range []string{"min-isr-unchecked", "no-timeout"} {
		others = others.With(mistakesearch.Mutation{Entry: suite.engine().Find(id)})
	}
	program := scriptedProgram{simulatedProgram(suite), func(trace *cases.Trace) []string {
		isAnswer := func(line string) bool { return !strings.Contains(line, " LEO=") }
		return slices.DeleteFunc(slices.Clone(suite.engine().Lines(others, trace)), isAnswer)
	}}
	r := gradeProgram(t, suite, program)
	all := findings.Of(r, true /* detailed */).Findings
	if all[0].Title != "the program never prints the answer to PRODUCE" || claimed(r, "acks-one-waits") {
		t.Errorf("the first finding is %q, and the mistakes are %v", all[0].Heading(), ids(r))
	}
	for _, f := range findings.Named(all) {
		if strings.Contains(strings.Join(f.Example.Difference.Expected, ""), "PRODUCE=") {
			t.Errorf("%s is named for a missing answer", f.ID)
		}
	}
}

func checkNeverPrinted(t *testing.T, suite *testSuite, name string) {
	grammar := &suite.exercise.Grammar
	isOfKind := func(line string) bool {
		fitted, _ := grammar.Fit(line)
		return grammar.Replies[fitted.Shape].Name == name
	}
	program := scriptedProgram{simulatedProgram(suite), func(trace *cases.Trace) []string {
		return slices.DeleteFunc(slices.Concat(trace.Expected()...), isOfKind)
	}}
	all := findings.Of(gradeProgram(t, suite, program), true /* detailed */).Findings
	said := all[0].Title
	if all[0].Kind == findings.NextStage {
		said = all[0].Text[0].Text
	}
	if !strings.Contains(said, "program never prints") || !strings.Contains(said, name) {
		t.Errorf("the first finding is %q, and says %q", all[0].Heading(), said)
	}
	for _, f := range findings.Named(all) {
		t.Errorf("%s is named", f.ID)
	}
}

func TestAKindOfLineThatIsNeverPrintedHidesNoOtherFault(t *testing.T) {
	t.Parallel()
	suite := suiteOfTrack(t, "produce")
	program := scriptedProgram{simulatedProgram(suite), func(trace *cases.Trace) []string {
		return slices.DeleteFunc(slices.Concat(trace.Expected()...), func(line string) bool {
			return strings.Contains(line, " CLOSED=") || strings.Contains(line, "=REQUEST_TIMED_OUT ")
		})
	}}
	want := []string{"the program never prints the line CLOSED", "the program leaves out the answer to PRODUCE"}
	if got := titlesOf(gradeProgram(t, suite, program)); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func titlesOf(r result.Result) (titles []string) {
	for _, f := range findings.Of(r, false /* detailed */).Findings {
		titles = append(titles, f.Title)
	}
	return titles
}

func TestALineThatIsNeverPrintedIsOneFindingBesideAnotherMistake(t *testing.T) {
	t.Parallel()
	suite := suiteOfTrack(t, "produce")
	other := mistakesearch.Hypothesis{{Entry: suite.engine().Find("required-is-first")}}
	closed := regexp.MustCompile(`CLOSED=(\d+)`)
	program := scriptedProgram{simulatedProgram(suite), func(trace *cases.Trace) (lines []string) {
		for _, line := range suite.engine().Lines(other, trace) {
			lines = append(lines, closed.ReplaceAllString(line, "PRODUCE=$1 ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=-1"))
		}
		return lines
	}}
	var titles []string
	for _, f := range findings.Of(gradeProgram(t, suite, program), false /* detailed */).Findings {
		titles = append(titles, f.Title)
	}
	if len(titles) != 2 || strings.Count(strings.Join(titles, "\n"), "CLOSED") != 1 {
		t.Errorf("the findings are %q, want the mistake and one on CLOSED", titles)
	}
}
