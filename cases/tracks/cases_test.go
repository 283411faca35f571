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
	"isrgrade/reference"
)

// What holds for the hand-written cases of every track stands here, once. A new track
// is tried without being named.

var update = flag.Bool("update", false, "rewrite the hand-written cases in printed form, with the reference's replies")

// demand is what tracks ask of their cases in different measure.
type demand struct {
	ofAStage int  // the fewest cases of a stage
	commands int  // the fewest of a case
	columns  int  // the most of a title
	wordless bool // its title may be all that explains a case
}

// usual is what a track asks that has no line of its own.
var (
	usual = demand{ofAStage: 5, commands: 3, columns: 76}
	asked = map[string]demand{
		"produce":  {ofAStage: 5, commands: 2, columns: 76},
		"kafka":    {ofAStage: 5, commands: 2, columns: 100, wordless: true},
		"failover": {ofAStage: 9, commands: 3, columns: 81},
	}
)

func demandOf(track *cases.Track) demand {
	if own, differs := asked[track.ID]; differs {
		return own
	}
	return usual
}

func ofEachTrack(t *testing.T, check func(t *testing.T, track *cases.Track, suite []cases.Case)) {
	for _, track := range All() {
		t.Run(track.ID, func(t *testing.T) { check(t, &track, tracktest.BuiltIn(t, &track)) })
	}
}

// A case's file is exactly what the printer writes, each command with the lines of the
// reference and no others. With -update the files are rewritten, for a reviewed diff.
func TestEveryCaseFileIsInPrintedForm(t *testing.T) {
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		files, err := filepath.Glob(filepath.Join("..", track.ID, "[1-9]-*", "*"))
		if err != nil || len(files) != len(suite) {
			t.Fatalf("found %d files of %d cases: %v", len(files), len(suite), err)
		}
		for _, file := range files {
			isInPrintedForm(t, track, file)
		}
	})
}

func isInPrintedForm(t *testing.T, track *cases.Track, file string) {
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
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		if len(suite) < minCases {
			t.Errorf("%d cases, want %d or more", len(suite), minCases)
		}
		count := map[string]int{}
		for _, one := range suite {
			count[one.Stage]++
		}
		for _, stage := range track.Stages {
			if want := demandOf(track).ofAStage; count[stage.ID] < want {
				t.Errorf("stage %s has %d cases, want %d or more", stage.ID, count[stage.ID], want)
			}
		}
		if own := count[cases.OwnStage]; own > 0 {
			t.Errorf("%d hand-written cases belong to no stage", own)
		}
	})
}

func TestEveryCaseHasANameOfItsOwn(t *testing.T) {
	wellFormed := regexp.MustCompile(`^[1-9]-[a-z-]+/[a-z0-9]+(-[a-z0-9]+)+$`)
	ofEachTrack(t, func(t *testing.T, _ *cases.Track, suite []cases.Case) {
		seen := map[string]bool{}
		for _, one := range suite {
			_, topic, _ := strings.Cut(one.Name, "/")
			if !wellFormed.MatchString(one.Name) {
				t.Errorf("%s: a name is stage/words-with-hyphens", one.Name)
			}
			if seen[topic] {
				t.Errorf("%s: another stage has a case called %s, too", one.Name, topic)
			}
			seen[topic] = true
		}
	})
}

func TestEveryCaseSaysInItsFirstLineWhatItShows(t *testing.T) {
	const shortest = 20
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		seen, longest := map[string]string{}, demandOf(track).columns
		for _, one := range suite {
			title := one.Trace.Title()
			if !strings.HasSuffix(title, ".") {
				t.Errorf("%s: the first line is %q, want a comment that is a sentence", one.Name, title)
			}
			if len(title) < shortest || len(title) > longest {
				t.Errorf("%s: the title has %d columns, want %d to %d", one.Name, len(title), shortest, longest)
			}
			if other := seen[title]; other != "" {
				t.Errorf("%s and %s have the same title", one.Name, other)
			}
			seen[title] = one.Name
		}
	})
}

func TestEveryCaseIsShortAndExplainsAStep(t *testing.T) {
	const limit = 25
	explained := func(step cases.Step) bool { return len(step.Comments) > 0 }
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		want := demandOf(track)
		for _, one := range suite {
			if n := len(one.Trace.Steps); n < want.commands || n > limit {
				t.Errorf("%s: %d commands, want %d to %d", one.Name, n, want.commands, limit)
			}
			if !want.wordless && !slices.ContainsFunc(one.Trace.Steps, explained) {
				t.Errorf("%s: no comment stands before its surprising step", one.Name)
			}
		}
	})
}

func TestNoCaseHasACommandOfALaterStage(t *testing.T) {
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		for _, one := range suite {
			usesNoLaterCommand(t, track, one)
		}
	})
}

func usesNoLaterCommand(t *testing.T, track *cases.Track, one cases.Case) {
	t.Helper()
	for _, later := range track.Stages[track.StageIndex(one.Stage)+1:] {
		for i := range one.Trace.Steps {
			if verb := track.Grammar.Verbs[one.Trace.Steps[i].Command.Verb].Name; slices.Contains(later.Verbs, verb) {
				t.Errorf("%s has %s, which stage %s introduces", one.Name, verb, later.ID)
			}
		}
	}
}

// Whoever has not got to a later stage passes. Tracks try programs that lack more than
// one rule in their own tests.
func TestNoCaseNeedsARuleOfALaterStage(t *testing.T) {
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		for _, one := range suite {
			needsNoLaterRule(t, track, one)
		}
	})
}

func needsNoLaterRule(t *testing.T, track *cases.Track, one cases.Case) {
	t.Helper()
	for _, entry := range gen.LaterRules(track, one.Stage) {
		if tracktest.Exposes(track.NewPlayer(reference.Mutation{Entry: entry}), one.Trace) {
			t.Errorf("%s fails a program that lacks a later rule only: %s\n%s", one.Name, track.Catalogue[entry].ID, one.Trace)
		}
	}
}

func TestWhatAStageLeavesOutIsInTheCatalogue(t *testing.T) {
	for _, track := range All() {
		for _, stage := range track.Stages {
			for _, id := range slices.Concat(stage.LeftOut, stage.Spares) {
				if track.Find(id) < 0 {
					t.Errorf("%s: stage %s names %s, which the catalogue has not", track.ID, stage.ID, id)
				}
			}
		}
	}
}

func TestEveryMistakeIsExposedByACaseOfItsStage(t *testing.T) {
	ofEachTrack(t, func(t *testing.T, track *cases.Track, suite []cases.Case) {
		for entry, mistake := range track.Catalogue {
			program := track.NewPlayer(reference.Mutation{Entry: entry})
			if !slices.ContainsFunc(suite, func(one cases.Case) bool {
				return one.Stage == mistake.Stage && tracktest.Exposes(program, one.Trace)
			}) {
				t.Errorf("%s: no case of stage %s exposes it", mistake.ID, mistake.Stage)
			}
		}
	})
}

// Two mistakes that print the same in every case could not be told apart by any
// diagnosis.
func TestTheCasesSeparateEveryPairOfMistakes(t *testing.T) {
	ofEachTrack(t, checkSeparatesAllMistakes)
}

// checkSeparatesAllMistakes compares whole outputs, as texts.
func checkSeparatesAllMistakes(t *testing.T, track *cases.Track, suite []cases.Case) {
	t.Helper()
	who := map[string]string{printed(track, suite): "a right program"}
	for entry, mistake := range track.Catalogue {
		text := printed(track, suite, reference.Mutation{Entry: entry})
		if other, known := who[text]; known {
			t.Errorf("%s and %s print the same in every case", mistake.ID, other)
		}
		who[text] = mistake.ID
	}
}

// printed gives all that a program prints in the cases, and after which command.
func printed(track *cases.Track, suite []cases.Case, mutations ...reference.Mutation) string {
	var text strings.Builder
	for _, one := range suite {
		for _, lines := range one.Trace.RepliesOf(track.NewPlayer(mutations...)) {
			text.WriteString(strings.Join(lines, "\n") + "\n\n")
		}
	}
	return text.String()
}
