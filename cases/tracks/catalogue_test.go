package tracks

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// What holds for the catalogue of mistakes of every track stands here, once. What needs
// a track's own rules is in cases/tracktest.

// textsOf gives an entry's five texts by their names.
func textsOf(words *reference.Metadata) map[string]string {
	return map[string]string{
		"Does": words.Does, "Tempting": words.Tempting, "LessonSays": words.LessonSays, "Shows": words.Shows, "Hint": words.Hint,
	}
}

// ofEachEntry runs a check on every entry of every catalogue.
func ofEachEntry(t *testing.T, check func(t *testing.T, track *cases.Track, words *reference.Metadata)) {
	for _, track := range All() {
		t.Run(track.ID, func(t *testing.T) {
			for i := range track.Catalogue {
				check(t, &track, &track.Catalogue[i])
			}
		})
	}
}

func TestEveryEntryHasShortTexts(t *testing.T) {
	const fewest, limit = 4, 45
	stop := regexp.MustCompile(`[.?]"?$`)
	ofEachEntry(t, func(t *testing.T, _ *cases.Track, words *reference.Metadata) {
		for name, text := range textsOf(words) {
			if n := len(strings.Fields(text)); n < fewest || n > limit {
				t.Errorf("%s: %s has %d words, want %d to %d", words.ID, name, n, fewest, limit)
			}
			if !stop.MatchString(text) {
				t.Errorf("%s: %s ends without a stop: %q", words.ID, name, text)
			}
		}
	})
}

func TestEveryTitleIsAShortSentenceWithoutStop(t *testing.T) {
	const longest = 70
	shape := regexp.MustCompile(`^(?:[a-z]|[A-Z_]{4,} ).*[^.]$`) // a word in capitals is one of the traces
	ofEachEntry(t, func(t *testing.T, _ *cases.Track, words *reference.Metadata) {
		if len(words.Title) > longest || !shape.MatchString(words.Title) {
			t.Errorf("%s: %q", words.ID, words.Title)
		}
	})
}

func TestEveryEntrySaysWhereItBelongs(t *testing.T) {
	ofEachEntry(t, func(t *testing.T, track *cases.Track, words *reference.Metadata) {
		if words.Topic == "" || words.Replaces == "" || track.StageIndex(words.Stage) < 0 {
			t.Errorf("%s: topic %q, replaces %q, stage %q", words.ID, words.Topic, words.Replaces, words.Stage)
		}
	})
}

func TestTheModelFindsEveryEntryAndNothingElse(t *testing.T) {
	for _, track := range All() {
		for i, words := range track.Catalogue {
			if found := track.Find(words.ID); found != i {
				t.Errorf("%s: %s is entry %d, found is %d", track.ID, words.ID, i, found)
			}
		}
		for _, id := range []string{"", "no-such-mistake", strings.ToUpper(track.Catalogue[0].ID)} {
			if found := track.Find(id); found >= 0 {
				t.Errorf("%s: %q is found as entry %d", track.ID, id, found)
			}
		}
	}
}

func TestNoTwoTextsAreTheSame(t *testing.T) {
	for _, track := range All() {
		where := map[string]string{}
		for i := range track.Catalogue {
			texts := textsOf(&track.Catalogue[i])
			texts["Title"] = track.Catalogue[i].Title
			if track.ID == "kafka" {
				delete(texts, "Shows") // written from a trace, which may show two mistakes alike
			}
			for name, text := range texts {
				if other, known := where[text]; known {
					t.Errorf("%s: %s of %s is the text of %s", track.ID, name, track.Catalogue[i].ID, other)
				}
				where[text] = name + " of " + track.Catalogue[i].ID
			}
		}
	}
}

func TestNoHintGivesALineOfCodeAway(t *testing.T) {
	code := regexp.MustCompile(`[<>=!]=|:=|\w\(|;$|[A-Za-z] = `)
	ofEachEntry(t, func(t *testing.T, _ *cases.Track, words *reference.Metadata) {
		if found := code.FindString(words.Hint); found != "" {
			t.Errorf("%s: the hint contains %q", words.ID, found)
		}
	})
}

// program makes at most one mistake, in one of its variants.
type program struct {
	name      string
	mutations []reference.Mutation
}

func everyProgram(track *cases.Track) []program {
	programs := []program{{name: "a right program"}}
	for entry, words := range track.Catalogue {
		for variant := range track.Ways[entry] {
			programs = append(programs, program{fmt.Sprintf("variant %d of %s", variant, words.ID), []reference.Mutation{{Entry: entry, Variant: variant}}})
		}
	}
	return programs
}

// Every variant of a mistake is wrong, and prints something else than every other
// and than every other mistake. Programs that no trace has told apart yet stand in one
// group.
func TestSomeTraceSeparatesEveryVariantFromAllOtherMistakes(t *testing.T) {
	const traces = 2_000
	ofEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		groups := [][]program{everyProgram(&exercise.Track)}
		for i := 0; i < traces && len(groups) > 0; i++ {
			trace, err := gen.Candidate(exercise, gen.Options{Seed: 1}, i)
			if err != nil {
				t.Fatal(err)
			}
			groups = split(groups, &exercise.Track, cases.Case{Trace: trace})
		}
		for _, group := range groups {
			t.Errorf("after %d traces these print the same: %v", traces, group)
		}
	})
}

// split gives the groups that still have more than one member.
func split(groups [][]program, track *cases.Track, one cases.Case) [][]program {
	var finer [][]program
	for _, group := range groups {
		alike := map[string][]program{}
		for _, p := range group {
			text := printed(track, []cases.Case{one}, p.mutations...)
			alike[text] = append(alike[text], p)
		}
		for _, same := range alike {
			if len(same) > 1 {
				finer = append(finer, same)
			}
		}
	}
	return finer
}
