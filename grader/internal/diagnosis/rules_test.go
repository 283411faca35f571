package diagnosis_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/runner"
)

// simulatedRuns returns the runs of a mutant on some cases. The argument edit may change its output.
func simulatedRuns(suite *testSuite, all []trial.Case, edit func(string) string, mutations ...reference.Mutation) []trial.Run {
	var runs []trial.Run
	for _, c := range all {
		output := strings.Join(slices.Concat(c.Trace.RepliesOf(suite.exercise.NewSimulator(mutations...))...), "\n") + "\n"
		run := trial.Run{Case: c}
		run.Judge([]byte(edit(output)), false)
		runs = append(runs, run)
	}
	return runs
}

func unchanged(output string) string { return output }

func rulesIn(rules []result.Rule, state string) (ids []string) {
	for _, rule := range rules {
		if rule.State == state {
			ids = append(ids, rule.ID)
		}
	}
	return ids
}

// withStatusAfterEachCommand returns random traces of the form that can be judged.
func withStatusAfterEachCommand(t *testing.T, suite *testSuite, count int) []trial.Case {
	const status = 2
	var all []trial.Case
	for _, trace := range faults.Random(suite.exercise, 9, count, 24) {
		commands := []reference.Command{{Verb: status}}
		for _, command := range trace.Commands() {
			commands = append(commands, command)
			if command.Verb != status {
				commands = append(commands, reference.Command{Verb: status, Time: command.Time})
			}
		}
		if trace = cases.NewTrace(trace.Model, trace.Config, commands); suite.exercise.Open.Fair(trace) {
			all = append(all, trial.NewCase(cases.Case{Name: "counterexample", Trace: trace}))
		}
	}
	if len(all) < count/4 {
		t.Fatalf("only %d of %d traces are fair", len(all), count)
	}
	return all
}

func TestSampledARightProgramKeepsEveryRuleWhicheverOpenPointsItChose(t *testing.T) {
	for _, suite := range []*testSuite{builtInSuite(t), courseSuite(t)} {
		choices := [][]reference.Mutation{nil}
		for _, choice := range openChoices(suite) {
			choices = append(choices, []reference.Mutation{choice})
		}
		for _, choice := range choices {
			if rules := suite.JudgeRules(simulatedRuns(suite, suite.RuleCases(), unchanged, choice...)); len(rulesIn(rules, result.RuleHeld)) != 15 {
				t.Errorf("with %v, it breaks %v and %v are untested", choice, rulesIn(rules, result.RuleBroken), rulesIn(rules, result.RuleUntested))
			}
			if broken := rulesIn(suite.JudgeRules(simulatedRuns(suite, withStatusAfterEachCommand(t, suite, tier.Rounds(t, 10, 100)), unchanged, choice...)), result.RuleBroken); broken != nil {
				t.Errorf("with %v, it breaks %v on random traces", choice, broken)
			}
		}
	}
}

func openChoices(suite *testSuite) []reference.Mutation {
	if suite.exercise.Open == nil {
		return nil
	}
	return suite.exercise.Open.Choices
}

// The expected rules follow from what each mistake does.
var rulesOfMistakes = map[string]string{
	"append-sets-leo": "leo", "isr-starts-with-leader": "start", "leader-removable": "leader-stays", "shrink-at-limit": "stays-at-limit",
	"no-second-branch": "second-branch", "never-shrinks": "leaves-silent leaves-behind", "any-fetch-counts": "leaves-behind",
	"rejoin-resets-clock": "leaves-behind", "rejoin-at-leader-leo": "joins-at-hw", "never-rejoins": "joins-at-hw", "early-rejoin": "no-early-join",
	"hw-is-leader-leo": "hw-waits", "hw-over-all-replicas": "hw-rises", "hw-decreases": "hw-never-falls",
	"min-isr-ignored": "writable", "min-isr-strict": "writable",
}

func TestAMistakeBreaksItsOwnRulesAndNoOthers(t *testing.T) {
	for _, suite := range []*testSuite{builtInSuite(t), courseSuite(t)} {
		for id, want := range rulesOfMistakes {
			mutations, err := suite.exercise.ParseMutations(id)
			if err != nil {
				t.Fatal(err)
			}
			if got := rulesIn(suite.JudgeRules(simulatedRuns(suite, suite.RuleCases(), unchanged, mutations...)), result.RuleBroken); strings.Join(got, " ") != want {
				t.Errorf("%s in the dialect %s breaks %v; want %s", id, suite.exercise.DialectName(), got, want)
			}
		}
	}
}

// A follower that a program wrongly considers late is absent after its fetch, as if it had not been let in.
func TestAnEditOfTheSecondBranchIsNotBlamedOnRejoining(t *testing.T) {
	suite := builtInSuite(t)
	tried := 0
	for entry, e := range suite.engine().Entries {
		for variant := 0; e.Edit && variant < e.Variants; variant++ {
			edit := suite.exercise.Metadata(entry).Describe(variant)
			if !strings.Contains(edit.Does, "took the second branch") {
				continue
			}
			tried++
			runs := simulatedRuns(suite, suite.RuleCases(), unchanged, reference.Mutation{Entry: entry, Variant: variant})
			if broken := rulesIn(suite.JudgeRules(runs), result.RuleBroken); slices.Contains(broken, "joins-at-hw") {
				t.Errorf("%s, and breaks %v", edit.Does, broken)
			}
		}
	}
	if tried == 0 {
		t.Error("no edit changes the second branch")
	}
}

func TestOneFaultDoesNotHideTheNextAndNeitherDoesTheFormOfAReply(t *testing.T) {
	suite := courseSuite(t)
	mutations, err := suite.exercise.ParseMutations("shrink-at-limit", "rejoin-at-leader-leo", "hw-decreases", "min-isr-ignored")
	if err != nil {
		t.Fatal(err)
	}
	list := regexp.MustCompile(`isr=(\S+)`)
	for name, edit := range map[string]func(string) string{
		"as it should be": unchanged,
		"Python's values": func(output string) string {
			return strings.NewReplacer("yes", "True", "no", "False", ",", ", ").Replace(list.ReplaceAllString(output, "isr=[$1]"))
		},
		"other punctuation": strings.NewReplacer("=", ": ", " hw", ", HW").Replace,
		"debug prints":      func(output string) string { return "start\n" + strings.ReplaceAll(output, "\n", "\nleo=3 now\n") },
	} {
		rules := suite.JudgeRules(simulatedRuns(suite, suite.RuleCases(), edit, mutations...))
		if got := rulesIn(rules, result.RuleBroken); !slices.Equal(got, []string{"stays-at-limit", "joins-at-hw", "hw-never-falls", "writable"}) {
			t.Errorf("%s: it breaks %v", name, got)
		}
		for _, rule := range (result.Result{Rules: rules}).BrokenRules() {
			if c := rule.Counterexample; strings.Fields(c.Expected[c.Line-1])[0][2:] != regexp.MustCompile(`\d+`).FindString(c.Actual[c.Line-1]) {
				t.Errorf("%s: %s compares %q with %q", name, rule.ID, c.Expected[c.Line-1], c.Actual[c.Line-1])
			}
		}
	}
}

func TestAnyOutputCanBeJudged(t *testing.T) {
	suite, random := builtInSuite(t), rand.New(rand.NewPCG(53, 1))
	pieces := []string{"", "=", " ", "\n", ",", "-", "99999999999999999999", "[", "ISR=", "HW=NaN ", "t=", "\x00"}
	for range 200 {
		garble := func(output string) string {
			for range 4 {
				at := random.IntN(len(output))
				output = output[:at] + pieces[random.IntN(len(pieces))] + output[min(len(output)-1, at+random.IntN(4)):]
			}
			return output
		}
		for _, rule := range (result.Result{
			Rules: suite.JudgeRules(simulatedRuns(suite, suite.RuleCases()[:4], garble)),
		}).BrokenRules() {
			if c := rule.Counterexample; c.Line > len(c.Actual) || c.Line > len(c.Expected) || rule.Observed == "" {
				t.Fatalf("%s has the counterexample %+v", rule.ID, c)
			}
		}
	}
}

func FuzzJudge(f *testing.F) {
	f.Add("t=0 LEO=0 HW=0 ISR=[1, 2] WRITES=True\nt=1 LEO=2 HW=2 ISR= WRITES=OK\n")
	suite := builtInSuite(f)
	f.Fuzz(func(t *testing.T, output string) {
		if rules := suite.JudgeRules(simulatedRuns(suite, suite.RuleCases()[:1], func(string) string { return output })); len(rules) != 15 {
			t.Errorf("%d rules", len(rules))
		}
	})
}

func TestAProgramWithoutACertainNameGetsItsFirstRuleOnATraceThatItRan(t *testing.T) {
	program := gradertest.ProgramOf(gradertest.RulesWith(t, "shrink-at-limit", "min-isr-ignored"))
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed(strings.ReplaceAll(output, "LEO=", "LEO=?"))
	}
	r := gradeProgram(t, builtInSuite(t), program)
	broken := r.BrokenRules()
	if len(broken) != 2 || broken[0].ID != "stays-at-limit" || broken[1].ID != "writable" || r.Step != nil || r.Score != 0 {
		t.Fatalf("it has %s points, the step %+v and the broken rules %+v", r.Score, r.Step, broken)
	}
	if c := broken[0].Counterexample; c.Commands > 4 || c.Line != len(c.Expected) || !strings.Contains(broken[0].Observed, "caught up 1000 ms before; LAG_MAX is 1000.") {
		t.Errorf("%s\n%s", broken[0].Observed, c.Trace)
	}
	r.HiddenCases, r.Cases = 1, []result.CaseResult{{Hidden: true, Verdict: result.WrongAnswer}}
	if result.Conceal(r, result.ShowHint).Rules == nil || result.Conceal(r, result.ShowNone).Rules != nil {
		t.Error("--show does not treat the rules as a hint")
	}
	if certain := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(gradertest.RulesWith(t, "shrink-at-limit"))); certain.Rules != nil {
		t.Errorf("a certain name comes with the rules %+v", certain.Rules)
	}
}
