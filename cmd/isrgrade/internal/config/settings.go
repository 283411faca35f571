package config

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/yamlfile"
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

// maxWeight is the largest weight that a part of the suite, such as a stage, may have in the score. It is in hundredths.
const maxWeight = 100 * 1_000_000

// Settings are the parsed and validated values of a Config.
type Settings struct {
	Suite    *grader.Suite
	Parts    []grader.Part // the groups of cases that Suite was built from
	Notes    []string      // notes for the user on settings without effect, and the [Remarks] on the cases
	Warnings []string      // likely mistakes in the user's cases; see [Warnings]
	Options  grader.Options
	Total    result.Total
	Late     *late.Rule // nil if lateness costs nothing
	Show     result.Show
	Confine  runner.Level
	Jobs     int
	Seed     uint64 // seed of the random cases; 0 if there are none
}

// Settings validates the configuration and builds the suite.
func (c *Config) Settings(ctx context.Context) (Settings, error) {
	settings, err := c.Validate()
	if err != nil {
		return settings, err
	}
	exercise, err := c.Exercise()
	if err != nil {
		return settings, err
	}
	if settings.Parts, err = c.Parts(ctx, exercise); err != nil {
		return settings, err
	}
	for i, part := range settings.Parts {
		if part.ID == cases.OwnStage {
			settings.Parts[i].Title = InstructorsCases
		}
	}
	if settings.Suite, err = c.NewSuite(exercise, settings.Parts); err != nil {
		return settings, err
	}
	if seed := c.Suites.Hidden.Seed; seed != nil {
		settings.Suite = settings.Suite.WithEditedCases(*seed)
	}
	settings.Warnings = Warnings(&exercise.Track, settings.Parts)
	settings.Notes = slices.Concat(c.ineffectiveSettings(settings, Default(&exercise.Track)), c.weightNotes(settings.Suite), Remarks(&exercise.Track, settings.Parts))
	if c.Suites.revealHiddenSeed() {
		settings.Notes = append(settings.Notes,
			"Reports show the seed of the random cases, and it is also the hidden one; give the random cases another seed.")
	}
	// With a hidden seed, programs are also tried on edited copies of the visible cases, to detect memorized answers. Warn
	// if too few of the user's cases can be edited. The built-in cases always suffice.
	if c.Suites.Hidden.Seed != nil && c.Suites.Cases != "" && !settings.Suite.HasEnoughEditedCases() {
		settings.Notes = append(settings.Notes, fmt.Sprintf("Fewer than %d of the visible cases can be edited, so no program is tried on edited cases; "+
			"add short cases to notice memorized answers.", result.MinEditedCases))
	}
	return settings, nil
}

// Validate checks the configuration and returns the settings without the suite.
func (c *Config) Validate() (Settings, error) {
	settings := Settings{Jobs: cmp.Or(c.Jobs, runtime.NumCPU()), Total: c.Total()}
	if err := c.checkTotal(); err != nil {
		return settings, err
	}
	if _, err := c.weights(); err != nil {
		return settings, err
	}
	if _, err := c.outputPenalty(); err != nil {
		return settings, err
	}
	if err := c.checkMoodle(); err != nil {
		return settings, err
	}
	if c.Jobs < 0 {
		return settings, c.errorAt("jobs", "give 1 or more, or 0 for one per processor", "it is %d", c.Jobs)
	}
	if err := c.checkSuites(); err != nil {
		return settings, err
	}
	if count := c.Suites.Random.Count; count < 0 {
		return settings, c.errorAt("suites.random.count", "give 0 or more", "it is %d", count)
	}
	if count := c.Suites.Hidden.Count; count < 0 {
		return settings, c.errorAt("suites.hidden.count", "give 0 or more", "it is %d", count)
	}
	if c.Suites.Random.Count > 0 {
		settings.Seed = c.Suites.Random.Seed
	}
	var err error
	if settings.Late, err = c.LateRule(); err != nil {
		return settings, err
	}
	if settings.Show, err = result.ParseShow(c.Show); err != nil {
		return settings, c.errorAt("show", "it sets what students see of hidden cases", "%v", err)
	}
	if settings.Confine, err = runner.ParseLevel(c.Confine); err != nil {
		return settings, c.errorAt("confine", "auto is the strongest that the machine allows", "%v", err)
	}
	settings.Options.Strict = c.Strict
	settings.Options.HopelessAfter = hopelessAfter
	settings.Options.ExperimentRuns, settings.Options.ExperimentTime = classExperimentRuns, classExperimentTime
	if settings.Options.Limits, err = c.limits(); err != nil {
		return settings, err
	}
	decimalKeys := []string{manifest.TotalKey, "weights", result.OutputPenaltyKey, manifest.LateKey}
	verbatimKeys := []string{"title", "roster", "overrides"}
	return settings, usage.Wrap(c.file.CheckNumbers(decimalKeys, verbatimKeys))
}

// weights returns the weight, in hundredths, of each part of the suite (a stage, or the random or hidden
// cases), keyed by the part's id. An unknown id is an error, so that a misspelled stage does not silently
// keep its default weight.
func (c *Config) weights() (map[string]int64, error) {
	exercise, err := c.Exercise()
	if err != nil {
		return nil, err
	}
	known := []string{cases.OwnStage, RandomPart, HiddenPart} // OwnStage is the part for the cases outside any stage
	for _, stage := range exercise.Stages {
		known = append(known, stage.ID)
	}
	slices.Sort(known)
	weights := map[string]int64{}
	for _, id := range slices.Sorted(maps.Keys(c.Weights)) {
		path := "weights." + id
		if !slices.Contains(known, id) {
			return nil, c.errorAt(path, "there are "+strings.Join(known, ", "), "the suite has no such part")
		}
		text := string(c.Weights[id])
		var hundredths result.Points
		if err := hundredths.UnmarshalJSON([]byte(text)); err != nil || strings.Trim(text, ".") == "" || hundredths > maxWeight {
			const advice = "give a number from 0 to 1000000 with at most two decimals, as in 12.5"
			return nil, c.errorAt(path, adviceFor(text, advice), "the weight is %q", text)
		}
		weights[id] = int64(hundredths)
	}
	return weights, nil
}

// The environment variables that limit the search for the faulty line.
const (
	// LocateTimeVariable limits the CPU time of the search. In the check command, it also limits the wall time.
	LocateTimeVariable = "ISRGRADE_LOCATE_TIME"
	// LocateWaitVariable limits the wall time of the search in the check command, unless LocateTimeVariable is set.
	LocateWaitVariable = "ISRGRADE_LOCATE_WAIT"
)

const defaultLocateWait = 20 * time.Second

// LocateTime returns the value of LocateTimeVariable, or 0 if it is not set.
func LocateTime() (time.Duration, error) { return durationIn(LocateTimeVariable) }

// LocateWait returns how long the check command may search for the faulty line, in wall time. That is the value of
// LocateTimeVariable, or else that of LocateWaitVariable, or else defaultLocateWait.
func LocateWait() (time.Duration, error) {
	if budget, err := LocateTime(); budget != 0 || err != nil {
		return budget, err
	}
	wait, err := durationIn(LocateWaitVariable)
	return cmp.Or(wait, defaultLocateWait), err
}

func durationIn(variable string) (time.Duration, error) {
	text := os.Getenv(variable)
	if text == "" {
		return 0, nil
	}
	budget, err := time.ParseDuration(text)
	if err != nil || budget <= 0 || budget > time.Hour {
		return 0, usage.Errorf("%s is %q; give a positive time of at most 1h, such as 90s or 2m", variable, text)
	}
	return budget, nil
}

// checkSuites rejects incomplete settings for random and hidden cases. Otherwise a
// class would silently be graded without those cases.
func (c *Config) checkSuites() error {
	const addSeed = "add the key seed beside it, with a secret number; isrgrade init writes a file that has one"
	hidden, random := c.Suites.Hidden, c.file.Root().Get("suites").Get("random")
	switch {
	case hidden.Vary && hidden.Seed == nil:
		return c.errorAt("suites.hidden.vary", addSeed, "there is no seed to vary the cases with")
	case hidden.Vary && hidden.Count > 0:
		return c.errorAt("suites.hidden.count", "remove count", "vary makes one hidden case for each visible one")
	case hidden.Count > 0 && hidden.Seed == nil && hidden.Dir != "":
		return c.errorAt("suites.hidden.count", "remove count, or add a seed", "count is for the cases of a seed, and all cases of a folder are used")
	case hidden.Count > 0 && hidden.Seed == nil:
		return c.errorAt("suites.hidden.count", addSeed, "there is no seed to generate the hidden cases from")
	case c.Suites.Random.Count == 0 && random.Get("seed").Kind != yamlfile.Empty && random.Get("count").Kind == yamlfile.Empty:
		return c.errorAt("suites.random.seed", "add their number beside it, as in count: 20", "there is no count, so no random cases are generated")
	}
	return nil
}
