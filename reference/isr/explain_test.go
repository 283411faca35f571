package isr_test

import (
	"slices"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/isr"
)

// The reasoning is the lesson's, word for word where it gives one. It says
// "everyone within 500ms" at t=130, which is spelled out here for each follower. At t=120 it
// speaks of the previous fetch of broker 7, which has none.
func TestExplainReasonsAsTheWorkedTraceDoes(t *testing.T) {
	want := [][]string{
		{"leader LEO = 4"},
		{"4 >= 4: caught up, lastCaughtUp(6)=100.  LEO(6)=4"},
		{"2 < 4 but 2 >= 0 (no previous fetch; default 0): lastCaughtUp(7)=0.  LEO(7)=2", "HW = min(4,4,2) = 2      (it was 0)"},
		{
			"broker 6: 130 - 100 = 30 <= 500, it stays",
			"broker 7: 130 - 0 = 130 <= 500, it stays",
			"ISR = 5,6,7. HW = min(4,4,2) = 2",
			"3 in sync >= min.insync.replicas 1: writes are accepted",
		},
		{"4 >= 4: caught up, lastCaughtUp(6)=400.  LEO(6)=4"},
		{
			"broker 6: 550 - 400 = 150 <= 500, it stays",
			"550 - 0 = 550 > 500: broker 7 leaves the ISR",
			"ISR = 5,6. HW = min(4,4) = 4      (it jumped from 2)",
			"2 in sync >= min.insync.replicas 1: writes are accepted",
		},
		{"4 >= 4: caught up, lastCaughtUp(7)=600.  LEO(7)=4", "7 is not in the ISR and 4 >= HW(4): it rejoins"},
		{
			"broker 6: 601 - 400 = 201 <= 500, it stays",
			"broker 7: 601 - 600 = 1 <= 500, it stays",
			"ISR = 5,6,7. HW = min(4,4,4) = 4",
			"3 in sync >= min.insync.replicas 1: writes are accepted",
		},
	}
	config, commands := workedTrace()
	rules := isr.CorrectRules()
	state := rules.Begin(&config)
	for i, command := range commands {
		tracktest.EqualLines(t, command.Text(&config), isr.Explain(&config, &state, command), want[i])
		rules.Step(&config, &state, command, &isr.Reply{})
	}
}

// explainTest is a state, the next command, and the expected explanation.
type explainTest struct {
	what    string
	state   isr.State
	command isr.Command
	want    []string
}

func inSync() isr.State {
	return isr.State{HW: 3, Replicas: []isr.Replica{
		{LEO: 6, InISR: true},
		{LEO: 4, InISR: true, LastCaughtUpTime: 120, LastFetchTime: 120, LastFetchLeaderLEO: 5, Fetched: true},
	}}
}

func leaderAlone() isr.State {
	return isr.State{HW: 4, Replicas: []isr.Replica{
		{LEO: 4, InISR: true},
		{LEO: 2, LastCaughtUpTime: 120, LastFetchTime: 120, LastFetchLeaderLEO: 2, Fetched: true},
	}}
}

func beyond32Bits() isr.State {
	return isr.State{Replicas: []isr.Replica{
		{LEO: 5_000_000_000, InISR: true},
		{InISR: true, LastFetchTime: 1_000_000_000, LastFetchLeaderLEO: 4_000_000_000, Fetched: true},
	}}
}

func reasonsForFetches() []explainTest {
	return []explainTest{
		{
			"neither branch: two lines, since one would pass 78 columns", inSync(), fetch(700, 1, 3),
			[]string{
				"3 < 6 and 3 < 5 (its previous fetch saw LEO 5):",
				"    not caught up, lastCaughtUp(6) stays 120.  LEO(6)=3",
			},
		},
		{
			"a previous fetch that saw an empty log is not a first fetch",
			isr.State{Replicas: []isr.Replica{{LEO: 4, InISR: true}, {InISR: true, Fetched: true}}}, fetch(700, 1, 0),
			[]string{"0 < 4 but 0 >= 0 (its previous fetch saw LEO 0 at t=0):", "    lastCaughtUp(6)=0.  LEO(6)=0"},
		},
		{
			"the HW would go back", inSync(), fetch(700, 1, 2),
			[]string{
				"2 < 6 and 2 < 5 (its previous fetch saw LEO 5):",
				"    not caught up, lastCaughtUp(6) stays 120.  LEO(6)=2",
				"HW stays 3: min(6,2) = 2 is lower and the HW never decreases",
			},
		},
		{
			"below the HW it stays out", leaderAlone(), fetch(700, 1, 3),
			[]string{
				"3 < 4 but 3 >= 2 (its previous fetch saw LEO 2 at t=120):",
				"    lastCaughtUp(6)=120.  LEO(6)=3",
				"6 is not in the ISR and 3 < HW(4): it stays out",
			},
		},
		{
			"numbers beyond 32 bits", beyond32Bits(), fetch(2_000_000_000, 1, 4_000_000_000),
			[]string{
				"4000000000 < 5000000000 but 4000000000 >= 4000000000 (its previous fetch saw LEO 4000000000 at t=1000000000):",
				"    lastCaughtUp(6)=1000000000.  LEO(6)=4000000000",
				"HW = min(5000000000,4000000000) = 4000000000      (it was 0)",
			},
		},
	}
}

func reasonsForOtherCommands() []explainTest {
	return []explainTest{
		{
			"APPEND moves the LEO and nothing else while a follower holds the HW", inSync(), appendRecords(700, 2),
			[]string{"leader LEO = 8", "HW = min(8,4) = 4      (it was 3)"},
		},
		{
			"the leader alone raises the HW", leaderAlone(), appendRecords(700, 3),
			[]string{"leader LEO = 7", "HW = min(7) = 7      (it was 4)"},
		},
		{
			"one in sync of two: a follower outside the ISR is not checked again", leaderAlone(), status(700),
			[]string{"ISR = 5. HW = min(4) = 4", "1 in sync < min.insync.replicas 2: writes are refused"},
		},
		{
			"exactly at the limit is still in sync", inSync(), status(620),
			[]string{
				"broker 6: 620 - 120 = 500 <= 500, it stays",
				"ISR = 5,6. HW = min(6,4) = 4      (it jumped from 3)",
				"2 in sync >= min.insync.replicas 2: writes are accepted",
			},
		},
	}
}

func TestExplainSaysWhatTheWorkedTraceDoesNotShow(t *testing.T) {
	config := isr.Config{LagMax: 500, MinISR: 2, Replicas: []int64{5, 6}}
	for _, test := range slices.Concat(reasonsForFetches(), reasonsForOtherCommands()) {
		tracktest.EqualLines(t, test.what, isr.Explain(&config, &test.state, test.command), test.want)
	}
}

func TestExplainDoesNotModifyTheState(t *testing.T) {
	config, commands := workedTrace()
	rules := isr.CorrectRules()
	state := rules.Begin(&config)
	before := state.Clone()
	for _, command := range commands {
		isr.Explain(&config, &state, command)
	}
	if !slices.Equal(state.Replicas, before.Replicas) || state.HW != before.HW {
		t.Errorf("the state became %+v, it was %+v", state, before)
	}
}
