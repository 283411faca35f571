package config

import "testing"

func TestOnlyAFileOrAFlagOfTheSuiteChoosesTheCases(t *testing.T) {
	for _, row := range []struct {
		name string
		in   Inputs
		want bool
	}{
		{"nothing", Inputs{}, false},
		{"a settings file", Inputs{File: &Config{}}, true},
		{"--cases", Inputs{Flags: map[string]any{"cases": "own"}}, true},
		{"--hidden", Inputs{Flags: map[string]any{"hidden": "secret"}}, true},
		{"--hidden-seed", Inputs{Flags: map[string]any{"hidden-seed": uint64(0)}}, true},
		{"--random", Inputs{Flags: map[string]any{"random": 5}}, true},
		{"--seed without --random", Inputs{Flags: map[string]any{"seed": uint64(2)}}, false},
		{"other flags", Inputs{Flags: map[string]any{"track": "produce", "dialect": "course", "strict": true}}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			if got := row.in.ChoosesCases(); got != row.want {
				t.Errorf("got %t", got)
			}
		})
	}
}

func TestTheDefaultSeedYieldsToEveryOtherOrigin(t *testing.T) {
	const defaultSeed, chosen = uint64(7), uint64(8)
	defaults, _ := Load("", "")
	seeded := defaults
	seeded.Suites.Hidden.Seed = new(chosen)
	for _, row := range []struct {
		name  string
		in    Inputs
		want  uint64 // 0 for none
		isNew bool
	}{
		{"a new output", Inputs{}, defaultSeed, true},
		{"an update", Inputs{Exported: &defaults}, defaultSeed, false},
		{"a flag", Inputs{Flags: map[string]any{"hidden-seed": chosen}}, chosen, false},
		{"a file with a seed", Inputs{File: &seeded}, chosen, false},
		{"a file without one", Inputs{File: &defaults}, 0, false},
		{"a last run without one", Inputs{Last: LastRun{Settings: &defaults}}, 0, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			row.in.Defaults, row.in.DefaultSeed = defaults, new(defaultSeed)
			cfg := Resolve(row.in)
			var got uint64
			if seed := cfg.Suites.Hidden.Seed; seed != nil {
				got = *seed
			}
			if got != row.want || cfg.HasNewSeed() != row.isNew {
				t.Errorf("got the seed %d, which is new: %t", got, cfg.HasNewSeed())
			}
		})
	}
}

func TestAnUpdateSaysIfItLosesTheHiddenSeed(t *testing.T) {
	one, two := new(uint64(1)), new(uint64(2))
	for _, row := range []struct {
		name        string
		before, now *uint64
		want        bool
	}{
		{"the same seed", one, new(*one), false},
		{"another seed", one, two, true},
		{"a file without a seed", one, nil, true},
		{"the first seed", nil, two, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			var exported, cfg Config
			exported.Suites.Hidden.Seed, cfg.Suites.Hidden.Seed = row.before, row.now
			if notes := cfg.ChangeOfSeed(&exported); (notes != nil) != row.want {
				t.Errorf("got %q", notes)
			}
		})
	}
}

func TestACommandThatDrawsNoSeedHasNoHiddenCases(t *testing.T) {
	if cfg := Resolve(Inputs{Defaults: *parsed(t, "")}); cfg.HasNewSeed() || cfg.Suites.Hidden.Vary {
		t.Errorf("got %+v, from %v", cfg.Suites.Hidden, cfg.Origin("suites.hidden.seed"))
	}
}
