package kafka_test

import (
	"testing"

	"isrgrade/cases"
	track "isrgrade/cases/kafka"
	"isrgrade/cases/tracktest"
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// theTrack is the track under test.
var theTrack = track.Track()

// A stage's cases need no rule of a later one: a program that gets only a later rule wrong
// passes them.
func TestNoCaseShowsAMistakeOfALaterStage(t *testing.T) {
	for _, c := range tracktest.BuiltIn(t, &theTrack) {
		checkNeedsNoLaterRule(t, c)
	}
}

func checkNeedsNoLaterRule(t *testing.T, c cases.Case) {
	t.Helper()
	for i, mistake := range theTrack.Catalogue {
		if theTrack.StageIndex(mistake.Stage) <= theTrack.StageIndex(c.Stage) {
			continue
		}
		for variant := range theTrack.Variants[i] {
			if tracktest.Exposes(theTrack.NewSimulator(reference.Mutation{Entry: i, Variant: variant}), c.Trace) {
				t.Errorf("%s needs the rule that %s of stage %s (variant %d) gets wrong\n%s", c.Name, mistake.ID, mistake.Stage, variant, c.Trace)
			}
		}
	}
}

// unfinished holds, for each stage, programs that lack one of its rules entirely. They are not in the
// catalogue.
var unfinished = map[string]map[string]func(*kafka.Rules){
	"3-acks": {"answers every APPEND at once": func(r *kafka.Rules) {
		r.Answered = func(*kafka.State, kafka.Produced) bool { return true }
	}},
	"4-shrink": {
		"keeps no times": func(r *kafka.Rules) {
			r.CaughtUpTime = func(*kafka.State, int, int64, int64) int64 { return 0 }
			r.Reset = func(rules *kafka.Rules, s *kafka.State, follower int, _ int64) {
				s.Followers[follower] = kafka.Follower{LEO: rules.UnknownLEO, BrokerEpoch: kafka.Unknown}
			}
		},
	},
	"5-expand": {
		"never expands": func(r *kafka.Rules) { r.Expands = func(*kafka.State) bool { return false } },
		"counts the ISR alone": func(r *kafka.Rules) {
			r.MaximalISR = func(s *kafka.State) kafka.Set { return s.ISR }
			r.WaitsFor = func(*kafka.Rules, *kafka.Config, *kafka.State, int, int64) bool { return false }
		},
	},
	"6-min-isr": {"has no min ISR": func(r *kafka.Rules) {
		r.MinISR = func(*kafka.Config, *kafka.State) int64 { return 1 }
	}},
	"7-refusals": {
		"takes every answer for OK": func(r *kafka.Rules) {
			r.OutcomeOf = func(kafka.Answer) kafka.Outcome { return kafka.Commit }
		},
		"reads no metadata of brokers": func(r *kafka.Rules) {
			r.TakeMetadata = func(*kafka.State, int, kafka.Broker) {}
			r.Eligible = func(*kafka.State, int) bool { return true }
			r.OldLife = func(*kafka.State, int, int64) bool { return false }
		},
	},
	"8-epochs": {
		"reads no epoch of a fetch": func(r *kafka.Rules) {
			r.WrongEpoch = func(*kafka.State, int64) kafka.FetchError { return kafka.Served }
			r.Diverges = func(*kafka.Rules, *kafka.State, int64, int64) bool { return false }
		},
		"begins no epoch": func(r *kafka.Rules) {
			r.EpochsAfter = func(*kafka.State, int64) []kafka.EpochStart { return nil }
			r.Reached = func(_ *kafka.Config, s *kafka.State, follower int, _ int64) bool {
				return s.Followers[follower].LEO >= s.HW
			}
		},
		"knows one LEADER only": func(r *kafka.Rules) {
			r.Applies = func(s *kafka.State, _ int64) bool { return s.Version == kafka.Unknown }
		},
	},
}

func TestAHalfFinishedProgramPassesTheStagesThatItHas(t *testing.T) {
	machine := kafka.Machine()
	for stage, programs := range unfinished {
		for lacks, edit := range programs {
			rules := kafka.CorrectRules()
			edit(&rules)
			for _, c := range tracktest.BuiltIn(t, &theTrack) {
				if theTrack.StageIndex(c.Stage) < theTrack.StageIndex(stage) && tracktest.Exposes(reference.NewSimulator(&machine, rules), c.Trace) {
					t.Errorf("%s fails a program that %s, which stage %s teaches", c.Name, lacks, stage)
				}
			}
		}
	}
}
