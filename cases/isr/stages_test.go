package isr_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"

	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
)

// A gap is a way in which a program can lack the rules of one stage.
type gap struct {
	names string
	edit  func(*isr.Rules)
}

// gapsOf returns the ways in which the rules of stage may be missing while a student works on stage
// current.
func gapsOf(t *testing.T, stage, current string) []gap {
	switch stage {
	case "2-fetch":
		return []gap{{"FETCH ignored, HW stays 0", ignoreFetch}}
	case "3-shrink":
		return []gap{gapFromMistakes(t, "never-shrinks")}
	case "4-caught-up":
		return []gap{gapFromMistakes(t, "no-second-branch")}
	case "5-rejoin":
		return []gap{gapFromMistakes(t, "never-rejoins")}
	case "6-high-watermark":
		return highWatermarkGaps(t, current)
	case "7-min-isr":
		return []gap{gapFromMistakes(t, "min-isr-ignored")}
	default:
		t.Fatalf("no program is known that lacks stage %s", stage)
		return nil
	}
}

func ignoreFetch(rules *isr.Rules) {
	rules.Steps.Fetch = nil
	rules.Advance = func(int64, int64) int64 { return 0 }
}

// highWatermarkGaps returns every compatible combination of stage 6's shortcuts, with two
// exceptions.
//
// A HW that is raised neither by FETCH nor after the check never moves, which is the gap of stage
// 2. And stage 5 needs a HW over the ISR only: a HW over all replicas never passes a follower
// outside the ISR, so no follower would ever be too far behind to join.
func highWatermarkGaps(t *testing.T, current string) []gap {
	shortcuts := []string{"hw-decreases", "hw-not-on-shrink", "hw-not-on-append", "hw-without-leader", "hw-only-at-status"}
	if current != "5-rejoin" {
		shortcuts = append(shortcuts, "hw-over-all-replicas")
	}
	var gaps []gap
	for _, ids := range subsets(shortcuts) {
		neverRaised := slices.Contains(ids, "hw-only-at-status") && slices.Contains(ids, "hw-not-on-shrink")
		if _, err := track.Model.ParseMutations(ids...); err == nil && len(ids) > 0 && !neverRaised {
			gaps = append(gaps, gapFromMistakes(t, ids...))
		}
	}
	return gaps
}

func subsets(items []string) [][]string {
	if len(items) == 0 {
		return [][]string{nil}
	}
	var all [][]string
	for _, rest := range subsets(items[1:]) {
		all = append(all, rest, slices.Concat(items[:1], rest))
	}
	return all
}

func gapFromMistakes(t *testing.T, ids ...string) gap {
	chosen := make([]mistakes.Mistake, len(ids))
	for i, id := range ids {
		mistake, known := mistakes.ByID(id)
		if !known {
			t.Fatalf("the catalogue has no %s", id)
		}
		chosen[i] = mistake
	}
	return gap{strings.Join(ids, ", "), func(rules *isr.Rules) {
		for _, mistake := range chosen {
			mistake.Apply(rules)
		}
	}}
}

// halfFinished returns the programs that are correct up to stage current and lack some or all later
// stages.
func halfFinished(t *testing.T, current string) []gap {
	later := stagesAfter(current)
	var programs []gap
	for _, stage := range later {
		programs = append(programs, gapsOf(t, stage, current)...)
	}
	return append(programs, gapCombinations(t, later, current)...)
}

// gapCombinations returns the programs that lack all of the stages, one for each way of choosing
// one gap per stage.
func gapCombinations(t *testing.T, stages []string, current string) []gap {
	programs := []gap{{}}
	for _, stage := range stages {
		var longer []gap
		for _, program := range programs {
			for _, next := range gapsOf(t, stage, current) {
				longer = append(longer, combine(program, next))
			}
		}
		programs = longer
	}
	return programs
}

func combine(a, b gap) gap {
	return gap{strings.TrimPrefix(a.names+", "+b.names, ", "), func(rules *isr.Rules) {
		if a.edit != nil {
			a.edit(rules)
		}
		b.edit(rules)
	}}
}

func stagesAfter(current string) []string {
	var ids []string
	for _, stage := range track.Stages {
		if stage.ID > current {
			ids = append(ids, stage.ID)
		}
	}
	return ids
}

func (g gap) rules() isr.Rules {
	rules := isr.CorrectRules()
	if g.edit != nil {
		g.edit(&rules)
	}
	return rules
}

func TestNoCaseNeedsARuleOfALaterStage(t *testing.T) {
	suite := tracktest.BuiltIn(t, &track)
	for _, stage := range track.Stages {
		for _, program := range halfFinished(t, stage.ID) {
			for _, tc := range suite {
				if tc.Stage == stage.ID && exposes(tc, program.rules()) {
					t.Errorf("%s fails a program that lacks later rules only: %s", tc.Name, program.names)
				}
			}
		}
	}
}

// Otherwise points would be given for work not done.
func TestEveryCaseNeedsARuleOfItsOwnStage(t *testing.T) {
	for _, tc := range tracktest.BuiltIn(t, &track) {
		if tc.Stage == track.Stages[0].ID {
			continue
		}
		fails := func(program gap) bool { return exposes(tc, program.rules()) }
		if !slices.ContainsFunc(gapsOf(t, tc.Stage, tc.Stage), fails) {
			t.Errorf("%s passes a program without the rules of its stage", tc.Name)
		}
	}
}

// Stage 1 is what the starters implement: there is no FETCH, no follower is late, and the followers
// keep the HW at 0.
func TestStage1NeedsOnlyALogAndAReply(t *testing.T) {
	for _, tc := range tracktest.BuiltIn(t, &track) {
		if tc.Stage != "1-log" {
			continue
		}
		if len(tc.Trace.Config.Brokers) < 2 {
			t.Errorf("%s: a leader alone commits what it appends, which is stage 6", tc.Name)
		}
		for _, step := range tc.Trace.Steps {
			if isr.FromGeneric(&step.Command).Kind == isr.Fetch {
				t.Errorf("%s: stage 1 has no FETCH", tc.Name)
			}
			if step.Command.Time > isr.ReadConfig(&tc.Trace.Config).LagMax {
				t.Errorf("%s: t=%d is beyond LAG_MAX, so the followers would leave", tc.Name, step.Command.Time)
			}
		}
	}
}
