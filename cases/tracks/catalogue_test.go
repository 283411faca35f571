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

// These tests check the catalogue of mistakes of every track. Checks that need a track's own rules
// are in cases/tracktest.

// textsOf returns an entry's five texts by their names.
func textsOf(mistake *reference.Metadata) map[string]string {
	return map[string]string{
		"Does": mistake.Does, "Tempting": mistake.Tempting, "LessonSays": mistake.LessonSays, "Shows": mistake.Shows, "Hint": mistake.Hint,
	}
}

// forEachEntry runs a check on every entry of every catalogue.
func forEachEntry(t *testing.T, check func(t *testing.T, track *cases.Track, mistake *reference.Metadata)) {
	for _, track := range All() {
		t.Run(track.ID, func(t *testing.T) {
			for i := range track.Catalogue {
				check(t, &track, &track.Catalogue[i])
			}
		})
	}
}

func TestEveryEntryHasShortTexts(t *testing.T) {
	const minWords, maxWords = 4, 45
	stop := regexp.MustCompile(`[.?]"?$`)
	forEachEntry(t, func(t *testing.T, _ *cases.Track, mistake *reference.Metadata) {
		for name, text := range textsOf(mistake) {
			if n := len(strings.Fields(text)); n < minWords || n > maxWords {
				t.Errorf("%s: %s has %d words, want %d to %d", mistake.ID, name, n, minWords, maxWords)
			}
			if !stop.MatchString(text) {
				t.Errorf("%s: %s does not end with a period or question mark: %q", mistake.ID, name, text)
			}
		}
	})
}

func TestEveryTitleIsShortWithoutAPeriod(t *testing.T) {
	const longest = 70
	shape := regexp.MustCompile(`^(?:[a-z]|[A-Z_]{4,} ).*[^.]$`) // an upper-case word is a trace keyword
	forEachEntry(t, func(t *testing.T, _ *cases.Track, mistake *reference.Metadata) {
		if len(mistake.Title) > longest || !shape.MatchString(mistake.Title) {
			t.Errorf("%s: %q", mistake.ID, mistake.Title)
		}
	})
}

// A report prints a title or a description as what to fix. With any other subject, such as "a follower
// must be above the high watermark to return", it can be read as the rule. That something has no effect cannot.
func TestTheProgramIsTheSubjectOfEveryTitleAndDescription(t *testing.T) {
	forEachEntry(t, func(t *testing.T, _ *cases.Track, mistake *reference.Metadata) {
		if regexp.MustCompile(`\b(lacks|checks|compares|computes|recomputes?|remembers|stores)\b`).MatchString(mistake.Title) {
			t.Errorf("%s: the title makes a claim about the source: %q", mistake.ID, mistake.Title)
		}
		if !strings.HasPrefix(mistake.Title, "the program ") && !strings.Contains(mistake.Title, " has no effect") {
			t.Errorf(`%s: the title must begin with "the program ": %q`, mistake.ID, mistake.Title)
		}
		for variant := range len(mistake.VariantDoes) + 1 {
			if text := mistake.DescribeVariant(variant); !strings.HasPrefix(text, "The program ") {
				t.Errorf(`%s: the description of variant %d must begin with "The program ": %q`, mistake.ID, variant, text)
			}
		}
	})
}

func TestEveryEntryHasATopicRuleAndStage(t *testing.T) {
	forEachEntry(t, func(t *testing.T, track *cases.Track, mistake *reference.Metadata) {
		if mistake.Topic == "" || mistake.Replaces == "" || track.StageIndex(mistake.Stage) < 0 {
			t.Errorf("%s: topic %q, replaces %q, stage %q", mistake.ID, mistake.Topic, mistake.Replaces, mistake.Stage)
		}
	})
}

func TestTheModelFindsEveryEntryAndNothingElse(t *testing.T) {
	for _, track := range All() {
		for i, mistake := range track.Catalogue {
			if found := track.Find(mistake.ID); found != i {
				t.Errorf("%s: %s is entry %d, Find returns %d", track.ID, mistake.ID, i, found)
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
				delete(texts, "Shows") // written from a trace, so two mistakes may share it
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

func TestNoHintContainsCode(t *testing.T) {
	code := regexp.MustCompile(`[<>=!]=|:=|\w\(|;$|[A-Za-z] = `)
	forEachEntry(t, func(t *testing.T, _ *cases.Track, mistake *reference.Metadata) {
		if found := code.FindString(mistake.Hint); found != "" {
			t.Errorf("%s: the hint contains %q", mistake.ID, found)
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
	for entry, mistake := range track.Catalogue {
		for variant := range track.Variants[entry] {
			programs = append(programs, program{fmt.Sprintf("variant %d of %s", variant, mistake.ID), []reference.Mutation{{Entry: entry, Variant: variant}}})
		}
	}
	return programs
}

// Every variant must print differently from a correct program and from every other variant of any
// mistake. A group holds the programs that no trace has distinguished yet.
func TestSomeTraceSeparatesEveryVariantFromAllOtherMistakes(t *testing.T) {
	const traces = 2_000
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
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

// split partitions each group by its output for the case, and returns the parts with more than one
// member.
func split(groups [][]program, track *cases.Track, tc cases.Case) [][]program {
	var finer [][]program
	for _, group := range groups {
		byOutput := map[string][]program{}
		for _, p := range group {
			text := printed(track, []cases.Case{tc}, p.mutations...)
			byOutput[text] = append(byOutput[text], p)
		}
		for _, same := range byOutput {
			if len(same) > 1 {
				finer = append(finer, same)
			}
		}
	}
	return finer
}

// A report prints the rule without a source, and its reader may know only the handout. A single word in quotation marks
// is a keyword of a trace.
func TestNoRuleIsAQuotation(t *testing.T) {
	for _, track := range All() {
		for _, mistake := range track.Names() {
			rule := regexp.MustCompile(`"\w+"`).ReplaceAllString(mistake.LessonSays, "")
			if strings.Contains(rule, `"`) {
				t.Errorf("%s: the rule has a quotation: %s", mistake.ID, mistake.LessonSays)
			}
		}
	}
}
