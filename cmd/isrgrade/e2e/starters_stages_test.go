package e2e

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/isr"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// Each row is a starter with only some stages implemented.
func TestIntegrationUnstartedStagesAreReported(t *testing.T) {
	tier.Integration(t)
	for _, row := range []struct {
		written  string // numbers of stages
		notBegun string // stages that must be reported as not begun
		may      []string
		reason   string
	}{
		{"1", "2-fetch 3-shrink", nil, "an ISR that never changes hides the other stages"},
		{"12", "3-shrink 6-high-watermark", []string{"never-shrinks", "hw-decreases", "hw-not-on-append", "hw-not-on-shrink"}, "the HW is that of the last FETCH, since a lone leader is not handled"},
		{"13", "2-fetch 4-caught-up 5-rejoin 7-min-isr", nil, "an HW of 0 is not moved by any shortcut"},
		{"123", "4-caught-up 5-rejoin 6-high-watermark 7-min-isr", []string{"no-second-branch", "never-rejoins", "min-isr-ignored", "hw-decreases", "hw-not-on-append", "hw-not-on-shrink"}, "in the order of the handout"},
		{"1237", "4-caught-up 5-rejoin 6-high-watermark", []string{"no-second-branch", "never-rejoins", "hw-decreases", "hw-not-on-append", "hw-not-on-shrink"}, "an easy stage was taken first"},
		{"1357", "2-fetch 4-caught-up", nil, "with an HW of 0 any fetch rejoins the ISR, which is correct"},
		{"12346", "5-rejoin 7-min-isr", []string{"never-rejoins", "min-isr-ignored"}, "the HW is right"},
		{"123456", "7-min-isr", []string{"min-isr-ignored"}, "all but the last"},
		{"124567", "3-shrink", []string{"never-shrinks"}, "without stage 3, the later stages are not observable"},
	} {
		t.Run(row.written, func(t *testing.T) {
			t.Parallel()
			file := draft{written: row.written}.save(t, "python")
			result := gradeInInterpreter(t, tracks.Default, file)
			if got := strings.Join(result.NotBegun, " "); got != row.notBegun {
				t.Errorf("not begun: %s, want %s: %s", got, row.notBegun, row.reason)
			}
			for _, id := range idsOf(result.Mistakes) {
				if !slices.Contains(row.may, id) {
					t.Errorf("%s is named", id)
				}
			}
		})
	}
}

// visibleWith maps each stage after the first to the stage that makes it observable. Some stages have
// no effect if no follower ever leaves the ISR, or if the HW never moves.
var visibleWith = map[string]string{
	"2-fetch": "1", "3-shrink": "1", "4-caught-up": "3", "5-rejoin": "3", "6-high-watermark": "2", "7-min-isr": "3",
}

// mismatches returns the ways in which result misdiagnoses the draft.
func (d draft) mismatches(r result.Result) []string {
	var want description
	var wrong []string
	for _, stage := range isr.Track().Stages {
		if d.has(stage.ID[:1]) {
			if slices.Contains(r.NotBegun, stage.ID) {
				wrong = append(wrong, stage.ID+" is reported as not begun")
			}
			continue
		}
		want.partly = append(want.partly, stage.LeftOut...)
		// A stage that was skipped for later ones looks like one that a mistake disables.
		isSkipped := stage.ID == r.NextStage && stage.ID[:1] < d.written[len(d.written)-1:]
		isNamed := slices.ContainsFunc(r.Mistakes, func(c result.Claim) bool { return c.NotBegun == stage.ID })
		if d.has(visibleWith[stage.ID]) && !(isSkipped && isNamed) {
			want.notBegun = append(want.notBegun, stage.ID)
		}
	}
	if want.partly = append(want.partly, d.mistake.id); d.mistake.id != "" && d.has(d.mistake.showsWith) {
		want.expect = []string{d.mistake.id}
	}
	if d == finished && r.Verdict != result.Accepted || d != finished && r.Verdict != result.WrongAnswer {
		wrong = append(wrong, "the verdict is "+string(r.Verdict))
	}
	return append(wrong, want.mismatches(r)...)
}

// sampleDrafts returns the drafts to grade. The diagnosis depends only on the output, so most are in Python,
// which runs in the shared interpreter. The eval tier takes more, depending on each language's startup time.
func sampleDrafts(language string) []draft {
	every := map[string]int{"python": 23, "c": 97}[language]
	if tier.Large() {
		every = map[string]int{"python": 1, "c": 1, "go": 7, "c++": 7, "rust": 7, "javascript": 23, "java": 97}[language]
	}
	if every == 0 {
		return nil
	}
	chosen := []draft{finished}
	for i, one := range allDrafts() {
		if i%every == every-1 && one != finished {
			chosen = append(chosen, one)
		}
	}
	return chosen
}

func TestIntegrationAPartlyFilledStarterIsDiagnosedExactly(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, language := range starter.Languages() {
		for _, one := range tier.EveryNth(20, sampleDrafts(language)) {
			t.Run(language+"/"+one.written+"+"+one.mistake.id, func(t *testing.T) {
				t.Parallel()
				file := one.save(t, language)
				needTools(t, file)
				var result result.Result
				if language == "python" {
					result = gradeInInterpreter(t, tracks.Default, file)
				} else {
					result, _ = checkJSON(t, "--all", file)
				}
				for _, mismatch := range one.mismatches(result) {
					t.Errorf("%s; named %v, not begun %v, equivalent %v", mismatch, idsOf(result.Mistakes), result.NotBegun, result.PrintsTheSame)
				}
			})
		}
	}
}
