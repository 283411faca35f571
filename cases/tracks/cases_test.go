package tracks

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// These tests check the hand-written cases of every track, including any track added later.

var update = flag.Bool("update", false, "rewrite the hand-written cases in printed form, with the reference's replies")

// caseLimits holds the requirements on cases that vary by track.
type caseLimits struct {
	perStage      int  // minimum number of cases per stage
	commands      int  // minimum number of commands per case
	columns       int  // maximum length of a title
	titleSuffices bool // a case needs no comment besides its title
}

// defaultLimits applies to tracks without an entry in trackLimits.
var (
	defaultLimits = caseLimits{perStage: 5, commands: 3, columns: 76}
	trackLimits   = map[string]caseLimits{
		"produce":  {perStage: 5, commands: 2, columns: 76},
		"kafka":    {perStage: 5, commands: 2, columns: 100, titleSuffices: true},
		"failover": {perStage: 9, commands: 3, columns: 81},
	}
)

func limitsOf(track *cases.Track) caseLimits {
	if limits, ok := trackLimits[track.ID]; ok {
		return limits
	}
	return defaultLimits
}

func forEachTrack(t *testing.T, check func(t *testing.T, track *cases.Track, suite []cases.Case)) {
	for _, track := range All() {
		t.Run(track.ID, func(t *testing.T) { check(t, &track, tracktest.BuiltIn(t, &track)) })
	}
}

// A case's file is exactly what the printer writes, each command with the lines of the
// reference and no others. With -update the files are rewritten, for a reviewed diff.
func TestEveryCaseFileIsInPrintedForm(t *testing.T) {
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		files, err := filepath.Glob(filepath.Join("..", track.ID, "[1-9]-*", "*"))
		if err != nil || len(files) != len(suite) {
			t.Fatalf("found %d files of %d cases: %v", len(files), len(suite), err)
		}
		for _, file := range files {
			checkPrintedForm(t, track, file)
		}
	})
}

func checkPrintedForm(t *testing.T, track *cases.Track, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	trace, err := track.Parse(file, text)
	if err != nil {
		t.Fatal(err)
	}
	printed := trace.WithReplies().String()
	if string(text) == printed {
		return
	}
	if !*update {
		t.Errorf("%s differs from its printed form; see what `go test ./cases/tracks -update` would change:\n%s", file, printed)
	} else if err := os.WriteFile(file, []byte(printed), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestStageIDsCompareInTheOrderOfTheStages(t *testing.T) {
	for _, track := range All() {
		if !slices.IsSortedFunc(track.Stages, func(a, b cases.Stage) int { return strings.Compare(a.ID, b.ID) }) {
			t.Errorf("the ids of the stages of %s are not in ascending order", track.ID)
		}
	}
}

func TestStageWeightsSumTo100(t *testing.T) {
	for _, track := range All() {
		sum := 0
		for _, stage := range track.Stages {
			if stage.Weight <= 0 {
				t.Errorf("%s: stage %s weighs %d; every stage counts", track.ID, stage.ID, stage.Weight)
			}
			sum += stage.Weight
		}
		if sum != 100 {
			t.Errorf("%s: the weights sum to %d, want 100", track.ID, sum)
		}
	}
}

func TestThereAreEnoughCasesOfEveryStage(t *testing.T) {
	const minCases = 70
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		if len(suite) < minCases {
			t.Errorf("%d cases, want %d or more", len(suite), minCases)
		}
		count := map[string]int{}
		for _, tc := range suite {
			count[tc.Stage]++
		}
		for _, stage := range track.Stages {
			if want := limitsOf(track).perStage; count[stage.ID] < want {
				t.Errorf("stage %s has %d cases, want %d or more", stage.ID, count[stage.ID], want)
			}
		}
		if n := count[cases.OwnStage]; n > 0 {
			t.Errorf("%d hand-written cases belong to no stage", n)
		}
	})
}

func TestCaseNamesAreWellFormedAndUnique(t *testing.T) {
	wellFormed := regexp.MustCompile(`^[1-9]-[a-z-]+/[a-z0-9]+(-[a-z0-9]+)+$`)
	forEachTrack(t, func(t *testing.T, _ *cases.Track, suite []cases.Case) {
		seen := map[string]bool{}
		for _, tc := range suite {
			_, topic, _ := strings.Cut(tc.Name, "/")
			if !wellFormed.MatchString(tc.Name) {
				t.Errorf("%s: a name is stage/words-with-hyphens", tc.Name)
			}
			if seen[topic] {
				t.Errorf("%s: another stage has a case called %s, too", tc.Name, topic)
			}
			seen[topic] = true
		}
	})
}

func TestEveryCaseHasAUniqueTitle(t *testing.T) {
	const shortest = 20
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		seen, longest := map[string]string{}, limitsOf(track).columns
		for _, tc := range suite {
			title := tc.Trace.Title()
			if !strings.HasSuffix(title, ".") {
				t.Errorf("%s: the first line is %q, want a comment that is a sentence", tc.Name, title)
			}
			if len(title) < shortest || len(title) > longest {
				t.Errorf("%s: the title has %d columns, want %d to %d", tc.Name, len(title), shortest, longest)
			}
			if other := seen[title]; other != "" {
				t.Errorf("%s and %s have the same title", tc.Name, other)
			}
			seen[title] = tc.Name
		}
	})
}

// The exceptions are the generated cases, and one long case in each track, which a program with a small array or buffer
// fails.
func TestEveryCaseIsShortAndExplainsAStep(t *testing.T) {
	const limit, minLong, maxLong = 25, 300, 450
	explained := func(step cases.Step) bool { return len(step.Comments) > 0 }
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		want := limitsOf(track)
		suite = slices.DeleteFunc(suite, tracktest.HasAllRules)
		long := slices.IndexFunc(suite, func(tc cases.Case) bool {
			return minLong <= len(tc.Trace.Steps) && len(tc.Trace.Steps) <= maxLong
		})
		if long < 0 {
			t.Errorf("no case has %d to %d commands", minLong, maxLong)
		}
		for i, tc := range suite {
			if n := len(tc.Trace.Steps); i != long && (n < want.commands || n > limit) {
				t.Errorf("%s: %d commands, want %d to %d", tc.Name, n, want.commands, limit)
			}
			if !want.titleSuffices && !slices.ContainsFunc(tc.Trace.Steps, explained) {
				t.Errorf("%s: no step has a comment", tc.Name)
			}
		}
	})
}

func TestTheLastStageHasGeneratedCasesWithDifferentHeaders(t *testing.T) {
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		headers := map[string]bool{}
		for _, tc := range lists.Filter(suite, tracktest.HasAllRules) {
			headers[strings.Join(tc.Trace.Header(), "\n")] = true
			if last := track.Stages[len(track.Stages)-1].ID; tc.Stage != last {
				t.Errorf("%s is not in the stage %s", tc.Name, last)
			}
		}
		if len(headers) < 3 {
			t.Errorf("the generated cases have %d headers, want 3 or more", len(headers))
		}
	})
}

// A student with a small type or array must be able to tell from the list of cases why one fails.
func TestALargeOrLongCaseSaysSoInItsTitle(t *testing.T) {
	number, saysLarge := regexp.MustCompile(`\d{10,}`), regexp.MustCompile(`\bbits?\b|large|\^`)
	isLarge := func(digits string) bool { return len(digits) > 10 || digits >= "2147483648" }
	forEachTrack(t, func(t *testing.T, _ *cases.Track, suite []cases.Case) {
		for _, tc := range suite {
			large := slices.ContainsFunc(number.FindAllString(string(tc.Trace.Input())+string(tc.Trace.Output()), -1), isLarge)
			if large && !saysLarge.MatchString(tc.Trace.Title()) {
				t.Errorf("%s has a number of 2^31 or more, and its title does not say so", tc.Name)
			}
			if len(tc.Trace.Steps) > 100 && (large || !strings.Contains(tc.Trace.Title(), "long trace")) {
				t.Errorf(`%s has over 100 commands, so it needs ordinary numbers and "long trace" in its title`, tc.Name)
			}
		}
	})
}

func TestNoCaseHasACommandOfALaterStage(t *testing.T) {
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		for _, tc := range suite {
			checkNoLaterCommand(t, track, tc)
		}
	})
}

func checkNoLaterCommand(t *testing.T, track *cases.Track, tc cases.Case) {
	t.Helper()
	for _, later := range track.Stages[track.StageIndex(tc.Stage)+1:] {
		for i := range tc.Trace.Steps {
			if verb := track.Grammar.Verbs[tc.Trace.Steps[i].Command.Verb].Name; slices.Contains(later.Verbs, verb) {
				t.Errorf("%s has %s, which stage %s introduces", tc.Name, verb, later.ID)
			}
		}
	}
}

// A program that has not reached a later stage must pass. Each track's own tests cover programs
// that lack several rules.
func TestNoCaseNeedsARuleOfALaterStage(t *testing.T) {
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		for _, tc := range suite {
			checkNoLaterRule(t, track, tc)
		}
	})
}

func checkNoLaterRule(t *testing.T, track *cases.Track, tc cases.Case) {
	t.Helper()
	for _, entry := range gen.LaterRules(track, tc.Stage) {
		if tracktest.Exposes(track.NewSimulator(reference.Mutation{Entry: entry}), tc.Trace) {
			t.Errorf("%s fails a program that lacks a later rule only: %s\n%s", tc.Name, track.Catalogue[entry].ID, tc.Trace)
		}
	}
}

func TestWhatAStageLeavesOutIsInTheCatalogue(t *testing.T) {
	for _, track := range All() {
		for _, stage := range track.Stages {
			for _, id := range slices.Concat(stage.LeftOut, stage.Spares) {
				if track.Find(id) < 0 {
					t.Errorf("%s: stage %s names %s, which is not in the catalogue", track.ID, stage.ID, id)
				}
			}
		}
	}
}

func TestEveryMistakeIsExposedByACaseOfItsStage(t *testing.T) {
	forEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		for entry, mistake := range track.Catalogue {
			program := track.NewSimulator(reference.Mutation{Entry: entry})
			if !slices.ContainsFunc(suite, func(tc cases.Case) bool {
				return tc.Stage == mistake.Stage && tracktest.Exposes(program, tc.Trace)
			}) {
				t.Errorf("%s: no case of stage %s exposes it", mistake.ID, mistake.Stage)
			}
		}
	})
}

// No diagnosis could distinguish two mistakes that print the same in every case.
func TestTheCasesSeparateEveryPairOfMistakes(t *testing.T) {
	forEachTrack(t, checkSeparatesAllMistakes)
}

// checkSeparatesAllMistakes compares whole outputs, as texts.
func checkSeparatesAllMistakes(t *testing.T, track *cases.Track, suite []cases.Case) {
	t.Helper()
	byOutput := map[string]string{printed(track, suite): "a right program"}
	for entry, mistake := range track.Catalogue {
		text := printed(track, suite, reference.Mutation{Entry: entry})
		if other, known := byOutput[text]; known {
			t.Errorf("%s and %s print the same in every case", mistake.ID, other)
		}
		byOutput[text] = mistake.ID
	}
}

// printed returns a program's output for all cases, with a separator after each command.
func printed(track *cases.Track, suite []cases.Case, mutations ...reference.Mutation) string {
	var text strings.Builder
	for _, tc := range suite {
		for _, lines := range tc.Trace.RepliesOf(track.NewSimulator(mutations...)) {
			text.WriteString(strings.Join(lines, "\n") + "\n\n")
		}
	}
	return text.String()
}
