package isr_test

import (
	"slices"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// The reasoning is the lesson's, with a name beside each LEO. The lesson says
// "everyone within 500ms" at t=130, which is spelled out here for each follower. At t=120 it
// speaks of the previous fetch of broker 7, which has none.
func TestExplainReasonsAsTheWorkedTraceDoes(t *testing.T) {
	want := [][]string{
		{"leader LEO = 4"},
		{"broker 6: LEO 4 >= leader's 4, caught up at t=100"},
		{"broker 7: LEO 2 < leader LEO 4, no previous fetch: lastCaughtUpTime = 0", "HW = min(4,4,2) = 2 (brokers 5,6,7), was 0"},
		{
			"broker 6: 130 - 100 = 30 <= 500, it stays",
			"broker 7: 130 - 0 = 130 <= 500, it stays",
			"HW = min(4,4,2) = 2 (brokers 5,6,7)",
			"3 in sync >= MIN_ISR 1: writes are accepted",
		},
		{"broker 6: LEO 4 >= leader's 4, caught up at t=400"},
		{
			"broker 6: 550 - 400 = 150 <= 500, it stays",
			"550 - 0 = 550 > 500: broker 7 leaves the ISR",
			"HW = min(4,4) = 4 (brokers 5,6), was 2",
			"2 in sync >= MIN_ISR 1: writes are accepted",
		},
		{"broker 7: LEO 4 >= leader's 4, caught up at t=600", "broker 7: LEO 4 >= HW 4, it rejoins the ISR"},
		{
			"broker 6: 601 - 400 = 201 <= 500, it stays",
			"broker 7: 601 - 600 = 1 <= 500, it stays",
			"HW = min(4,4,4) = 4 (brokers 5,6,7)",
			"3 in sync >= MIN_ISR 1: writes are accepted",
		},
	}
	config, commands := workedTrace()
	rules := isr.CorrectRules()
	state := rules.Begin(&config)
	for i, command := range commands {
		tracktest.EqualLines(t, command.Text(&config), reference.LinesOf(isr.Notes(&config, &state, command)), want[i])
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
				"broker 6: LEO 3 < leader LEO 6, and its previous fetch saw leader LEO 5:",
				"    3 < 5, not caught up, so lastCaughtUpTime stays 120",
			},
		},
		{
			"a previous fetch that saw an empty log is not a first fetch",
			isr.State{Replicas: []isr.Replica{{LEO: 4, InISR: true}, {InISR: true, Fetched: true}}}, fetch(700, 1, 0),
			[]string{"broker 6: LEO 0 < leader LEO 4, but its previous fetch saw leader LEO 0:",
				"    0 >= 0, caught up at t=0, so lastCaughtUpTime = 0"},
		},
		{
			"the HW would go back", inSync(), fetch(700, 1, 2),
			[]string{
				"broker 6: LEO 2 < leader LEO 6, and its previous fetch saw leader LEO 5:",
				"    2 < 5, not caught up, so lastCaughtUpTime stays 120",
				"min(6,2) = 2 (brokers 5,6), but the HW never decreases: it stays 3",
			},
		},
		{
			"below the HW it stays out", leaderAlone(), fetch(700, 1, 3),
			[]string{
				"broker 6: LEO 3 < leader LEO 4, but its previous fetch saw leader LEO 2:",
				"    3 >= 2, caught up at t=120, so lastCaughtUpTime = 120",
				"broker 6: LEO 3 < HW 4, it stays out of the ISR",
			},
		},
		{
			"numbers beyond 32 bits", beyond32Bits(), fetch(2_000_000_000, 1, 4_000_000_000),
			[]string{
				"broker 6: LEO 4000000000 < leader LEO 5000000000, but its previous fetch saw leader LEO 4000000000:",
				"    4000000000 >= 4000000000, caught up at t=1000000000, so lastCaughtUpTime = 1000000000",
				"HW = min(5000000000,4000000000) = 4000000000 (brokers 5,6), was 0",
			},
		},
	}
}

func reasonsForOtherCommands() []explainTest {
	return []explainTest{
		{
			"APPEND moves the LEO and nothing else while a follower holds the HW", inSync(), appendRecords(700, 2),
			[]string{"leader LEO = 8", "HW = min(8,4) = 4 (brokers 5,6), was 3"},
		},
		{
			"the leader alone raises the HW", leaderAlone(), appendRecords(700, 3),
			[]string{"leader LEO = 7", "HW = min(7) = 7 (only broker 5), was 4"},
		},
		{
			"one in sync of two: a follower outside the ISR is not checked again", leaderAlone(), status(700),
			[]string{"HW = min(4) = 4 (only broker 5)", "1 in sync < MIN_ISR 2: writes are refused"},
		},
		{
			"exactly at the limit is still in sync", inSync(), status(620),
			[]string{
				"broker 6: 620 - 120 = 500 <= 500, it stays",
				"HW = min(6,4) = 4 (brokers 5,6), was 3",
				"2 in sync >= MIN_ISR 2: writes are accepted",
			},
		},
	}
}

func TestExplainSaysWhatTheWorkedTraceDoesNotShow(t *testing.T) {
	config := isr.Config{LagMax: 500, MinISR: 2, Replicas: []int64{5, 6}}
	for _, test := range slices.Concat(reasonsForFetches(), reasonsForOtherCommands()) {
		tracktest.EqualLines(t, test.what, reference.LinesOf(isr.Notes(&config, &test.state, test.command)), test.want)
	}
}

func TestExplainDoesNotModifyTheState(t *testing.T) {
	config, commands := workedTrace()
	rules := isr.CorrectRules()
	state := rules.Begin(&config)
	before := state.Clone()
	for _, command := range commands {
		isr.Notes(&config, &state, command)
	}
	if !slices.Equal(state.Replicas, before.Replicas) || state.HW != before.HW {
		t.Errorf("the state became %+v, it was %+v", state, before)
	}
}
