package tracks

import (
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/text/encoding/unicode"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
)

func TestATraceAsPeopleTypeItReadsAsTheCleanTrace(t *testing.T) {
	forEachExercise(t, checkTypedTraces)
	exercise, _ := Find("isr")
	var err error
	if exercise.Track, err = dialect.Open(exercise.Track, dialect.Course); err != nil {
		t.Fatal(err)
	}
	checkTypedTraces(t, &exercise)
}

func checkTypedTraces(t *testing.T, exercise *gen.Exercise) {
	for index := range 20 {
		clean, err := gen.Candidate(exercise, gen.Options{Seed: 1}, index)
		if err != nil {
			t.Fatal(err)
		}
		clean = clean.WithReplies()
		typed := retyped(clean.String(), gen.NewRand(1, uint64(index)))
		track := exercise.Track
		track.Files, track.Open = fstest.MapFS{"typed.trace": {Data: []byte(typed)}}, nil
		found, err := track.BuiltIn()
		if err != nil {
			t.Fatalf("%v\n%s", err, typed)
		}
		if got := withoutComments(found[0].Trace); got != clean.String() {
			t.Fatalf("%q is read as\n%s\nwant\n%s", typed, got, clean)
		}
	}
}

// retyped changes the letter case of keywords and the blanks, adds comments, and may encode the text in UTF-16.
func retyped(text string, random gen.Rand) string {
	var typed strings.Builder
	keyword := regexp.MustCompile(`\b[A-Za-z_]+\b`) // the names of records have digits
	for line := range strings.Lines(text) {
		line = keyword.ReplaceAllStringFunc(strings.TrimSpace(line), func(word string) string {
			return random.Pick([]string{word, strings.ToLower(word), strings.ToUpper(word)})
		})
		typed.WriteString(strings.ReplaceAll(line, " ", random.Pick([]string{" ", "\t", "   ", " \t"})))
		typed.WriteString(random.Pick([]string{"\n", "\r\n", "  # see #2\n", "#\n"}))
	}
	if random.OneIn(2) {
		return typed.String()
	}
	order := random.Pick([]unicode.Endianness{unicode.LittleEndian, unicode.BigEndian})
	encoded, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(typed.String())
	return encoded
}

func withoutComments(trace *cases.Trace) string {
	trace.Intro, trace.Trailing = nil, nil
	for i := range trace.Steps {
		trace.Steps[i].Comments = nil
	}
	return trace.String()
}

func TestAReplyWithoutItsMarkerIsCalledAReply(t *testing.T) {
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		trace, err := gen.Candidate(exercise, gen.Options{Seed: 1}, 0)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(trace.Output())) {
			text := string(trace.Input()) + regexp.MustCompile(`^t=\d+`).ReplaceAllString(line, "t=9000000000")
			if _, err := exercise.Parse("trace", []byte(text)); err == nil || !strings.Contains(err.Error(), `a reply begins with ">"`) {
				t.Errorf("%s: the error is %v", line, err)
			}
		}
	})
}
