package config

import (
	"context"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"
	"time"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/runner"
)

// hopelessAfter is the number of cases after which grading gives up on a program that has reached the
// time limit on every one of them.
const hopelessAfter = 5

// These limit the extra runs with which the diagnosis identifies a program's mistakes. Grading a class
// allows fewer runs than the check command does. The time limit is generous and only a safeguard,
// because results must not depend on the speed of the machine.
const (
	classExperimentRuns = 150
	classExperimentTime = 10 * time.Minute
)

// MinTimeout is the smallest time limit accepted. No interpreter can even start in less time.
const MinTimeout = 10 * time.Millisecond

// Settings are the parsed and validated values of a Config.
type Settings struct {
	Track    string
	Suite    *grader.Suite
	Parts    []grader.Part // the groups of cases that Suite was built from
	Notes    []string      // remarks on ineffective settings and possibly unfair cases, and Warnings
	Warnings []string      // likely mistakes in the user's cases; see [Warnings]
	Options  grader.Options
	Show     grader.Show
	Confine  runner.Level
	Jobs     int
	Seed     uint64 // seed of the random cases; 0 if there are none
}

// Settings validates the configuration and builds the suite.
func (c *Config) Settings(ctx context.Context) (Settings, error) {
	settings, err := c.Check()
	if err != nil {
		return settings, err
	}
	weights, err := c.weights()
	if err != nil {
		return settings, err
	}
	exercise, err := c.Exercise()
	if err != nil {
		return settings, err
	}
	if settings.Parts, err = c.weighedParts(ctx, exercise, weights); err != nil {
		return settings, err
	}
	if settings.Suite, err = NewSuite(exercise, settings.Parts); err != nil {
		return settings, err
	}
	settings.Warnings = Warnings(&exercise.Track, settings.Parts)
	settings.Notes = slices.Concat(c.unused(settings, Default(&exercise.Track)), OpenCasesNote(settings.Suite), settings.Warnings)
	return settings, nil
}

// Check validates the configuration and returns the settings without the suite.
func (c *Config) Check() (Settings, error) {
	settings := Settings{Track: c.Track, Jobs: c.Jobs}
	if _, err := c.weights(); err != nil {
		return settings, err
	}
	if c.Jobs < 0 {
		return settings, c.wrong("jobs", "give 1 or more, or 0 for one per processor", "it is %d", c.Jobs)
	}
	if c.Jobs == 0 {
		settings.Jobs = runtime.NumCPU()
	}
	if err := c.checkSuites(); err != nil {
		return settings, err
	}
	for path, count := range map[string]int{"suites.random.count": c.Suites.Random.Count, "suites.hidden.count": c.Suites.Hidden.Count} {
		if count < 0 {
			return settings, c.wrong(path, "give 0 or more", "it is %d", count)
		}
	}
	if c.Suites.Random.Count > 0 {
		settings.Seed = c.Suites.Random.Seed
	}
	var err error
	if settings.Show, err = grader.ParseShow(c.Show); err != nil {
		return settings, c.wrong("show", "it sets what students see of hidden cases", "%v", err)
	}
	if settings.Confine, err = runner.ParseLevel(c.Confine); err != nil {
		return settings, c.wrong("confine", "auto is the strongest that the machine allows", "%v", err)
	}
	settings.Options.Strict = c.Strict
	settings.Options.HopelessAfter = hopelessAfter
	settings.Options.ExperimentRuns, settings.Options.ExperimentTime = classExperimentRuns, classExperimentTime
	if settings.Options.Limits, err = c.limits(); err != nil {
		return settings, err
	}
	return settings, usage.Wrap(c.file.CheckNumbers([]string{"weights"}, []string{"title", "roster", "overrides"}))
}

// weights returns the weight, in hundredths, of each part of the suite (a stage, or the random or hidden
// cases), keyed by the part's id. An unknown id is an error, so that a misspelled stage does not silently
// keep its default weight.
func (c *Config) weights() (map[string]int64, error) {
	exercise, err := c.Exercise()
	if err != nil {
		return nil, err
	}
	known := []string{cases.OwnStage, RandomPart, HiddenPart}
	for _, stage := range exercise.Stages {
		known = append(known, stage.ID)
	}
	slices.Sort(known)
	weights := map[string]int64{}
	for _, id := range slices.Sorted(maps.Keys(c.Weights)) {
		path := "weights." + id
		if !slices.Contains(known, id) {
			return nil, c.wrong(path, "there are "+strings.Join(known, ", "), "the suite has no such part")
		}
		var hundredths grader.Points
		if err := hundredths.UnmarshalJSON([]byte(c.Weights[id])); err != nil || strings.Trim(string(c.Weights[id]), ".") == "" || hundredths > 100*1_000_000 {
			return nil, c.wrong(path, "give a number from 0 to 1000000 with at most two decimals, as in 12.5", "the weight is %q", c.Weights[id])
		}
		weights[id] = int64(hundredths)
	}
	return weights, nil
}

func (c *Config) limits() (runner.Limits, error) {
	var limits runner.Limits
	for _, one := range []struct {
		path, text string
		target     *time.Duration
	}{{"limits.wall", c.Limits.Wall, &limits.Wall}, {"limits.cpu", c.Limits.CPU, &limits.CPU}} {
		value, err := time.ParseDuration(one.text)
		if err != nil || value < MinTimeout {
			return limits, c.wrong(one.path, fmt.Sprintf("give %v or more, as in 10s", MinTimeout), "the time is %q", one.text)
		}
		*one.target = value
	}
	for _, one := range []struct {
		path, text string
		target     *int64
	}{
		{"limits.memory", c.Limits.Memory, &limits.Memory}, {"limits.stdout", c.Limits.Stdout, &limits.Stdout},
		{"limits.stderr", c.Limits.Stderr, &limits.Stderr}, {"limits.scratch", c.Limits.Scratch, &limits.Scratch},
	} {
		value, ok := parseSize(one.text)
		if !ok {
			return limits, c.wrong(one.path, "give 1KiB or more, as in 64KiB, 512MiB or 2GiB", "the size is %q", one.text)
		}
		*one.target = value
	}
	limits.Processes = c.Limits.Processes
	if limits.Processes < 1 {
		return limits, c.wrong("limits.processes", "give 1 or more", "it is %d", limits.Processes)
	}
	return limits, nil
}
