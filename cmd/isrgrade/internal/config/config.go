// Package config decides what is graded and how. It reads an instructor's grading.yaml and the isrgrade.yaml of
// a students' folder, opens a track in a dialect, and builds the suite from
// built-in, user-supplied, random and hidden cases.
package config

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
	"isrgrade/internal/yamlfile"
	"isrgrade/runner"
)

// Config is the content of grading.yaml. Weights and numbers with units are kept as text
// and parsed later, so that an error can name the line.
type Config struct {
	Track string `yaml:"track"`
	// Dialect is the name of a built-in dialect or the path of a dialect file. If it is empty,
	// DefaultDialect applies.
	Dialect string `yaml:"dialect,omitempty"`
	// DefaultDialect is the built-in dialect that a command has guessed from its input, such as a course folder. A
	// track without dialects ignores it.
	DefaultDialect string `yaml:"-"`
	// Points is what the assignment is worth, or "" if the file does not say; see [Config.Total].
	Points weight `yaml:"points,omitempty"`
	// Weights maps the id of each part of the suite (a stage, or the random or hidden cases) to its
	// relative weight in the score.
	Weights   map[string]weight `yaml:"weights"`
	Suites    Suites            `yaml:"suites"`
	Show      string            `yaml:"show"` // what students see of hidden cases
	Strict    bool              `yaml:"strict"`
	Limits    Limits            `yaml:"limits"` // resource limits of one run
	Confine   string            `yaml:"confine"`
	Jobs      int               `yaml:"jobs"`                 // submissions graded at once; 0 means one per processor
	AllowRead []string          `yaml:"allow-read,omitempty"` // further paths that programs may read
	// OutputPenalty is the most that faults of output cost, as a percentage. If it is empty, the default
	// applies; see [Config.WithOutputPenalty].
	OutputPenalty weight `yaml:"output-penalty,omitempty"`
	// Late applies in batch, and in the autograder for Gradescope.
	Late Late `yaml:"late,omitempty"`

	// Only the batch command uses the following fields.
	Locate bool   `yaml:"locate,omitempty"` // whether to search for the faulty line
	Site   string `yaml:"site,omitempty"`   // the web site that the pages link to
	Moodle string `yaml:"moodle,omitempty"` // the address of the assignment's page
	Title  string `yaml:"title,omitempty"`
	Roster string `yaml:"roster,omitempty"`

	HasOverrides retiredKey `yaml:"overrides,omitempty"` // see [Config.CheckOverrides]

	file     yamlfile.File
	isPublic bool // whether these are only the settings that students get
	isFound  bool // whether file is the grading.yaml of the current folder, and --config does not name it

	// [Resolve] sets the rest.
	base       Origin  // of the settings to which the flags were applied
	asWritten  *Config // see [Config.AsWritten]
	origins    map[string]Origin
	keptFlags  []string // see [Config.KeptFlags]
	baseShow   string   // the value of show before the flags were applied
	seedSource string   // see [Inputs.SeedSource]
}

// weight is the relative weight of a part of the suite, or a number of points, as the file spells it.
type weight string

func weightOf(n int) weight { return weight(strconv.Itoa(n)) }

// MarshalYAML writes the number without quotes.
func (w weight) MarshalYAML() ([]byte, error) { return []byte(w), nil }

// Suites lists the sources of cases.
type Suites struct {
	// Edition is nil if a file leaves the choice to [Resolve]. [Config.Edition] returns the number.
	Edition *int `yaml:"edition,omitempty"`

	Cases  string `yaml:"cases,omitempty"` // a folder of cases to use instead of the built-in ones
	Extra  string `yaml:"extra,omitempty"` // a folder of further visible cases
	Random Random `yaml:"random,omitempty"`
	Hidden Hidden `yaml:"hidden,omitempty"`

	Store *CaseStore `yaml:"-"` // cases saved in the output folder of batch; nil for other commands

	studentsFolder string // the folder of the isrgrade.yaml that these settings come from, or ""
}

// Random configures the random cases.
type Random struct {
	Count int    `yaml:"count"`
	Seed  uint64 `yaml:"seed"`

	stage string // The cases need no rule of a later stage. It is not a setting; see [Random.ForLocalCheck].
}

// Hidden configures the hidden cases. They are read from a folder, generated from a seed, or both.
type Hidden struct {
	Dir   string  `yaml:"dir,omitempty"`
	Seed  *uint64 `yaml:"seed,omitempty"`
	Count int     `yaml:"count,omitempty"` // number of cases to generate; 0 means as many as needed
	Vary  bool    `yaml:"vary,omitempty"`  // whether the seed's cases are variations of the visible ones
}

// Limits are the resource limits of one run.
type Limits struct {
	Wall      string `yaml:"wall"`
	CPU       string `yaml:"cpu"`
	Memory    string `yaml:"memory"`
	Stdout    string `yaml:"stdout"`
	Stderr    string `yaml:"stderr"`
	Scratch   string `yaml:"scratch"` // the size of the files that a program may write
	Processes int    `yaml:"processes"`
}

// The ids of the parts of a suite that are not stages.
const (
	RandomPart = "random"
	HiddenPart = "hidden"
	ExamPart   = "exam"
)

// Defaults of grading.yaml.
const (
	DefaultSeed = 1
	DefaultShow = result.ShowHint
	// These are the default weights of the random cases, the exam and the hidden cases. The weights of a
	// track's stages add up to 100.
	randomWeight = 25
	examWeight   = 25
	hiddenWeight = 50
	ownWeight    = 100 // of the cases outside the stages, unless there are extra cases; see [averageWeight]
)

// Default returns the default configuration of a track. It has no edition, which [Resolve] chooses.
func Default(track *cases.Track) Config {
	limits := runner.DefaultLimits()
	cfg := Config{
		Track: track.ID,
		// OwnStage is the part for the user's own cases that are not in the folder of any stage.
		Weights: map[string]weight{cases.OwnStage: weightOf(ownWeight), RandomPart: weightOf(randomWeight), HiddenPart: weightOf(hiddenWeight)},
		Show:    string(DefaultShow),
		Limits: Limits{
			Wall: limits.Wall.String(), CPU: limits.CPU.String(), Memory: textfmt.Size(limits.Memory, ""),
			Stdout: textfmt.Size(limits.Stdout, ""),
			Stderr: textfmt.Size(limits.Stderr, ""), Scratch: textfmt.Size(limits.Scratch, ""), Processes: limits.Processes,
		},
		Suites:  Suites{Random: Random{Seed: DefaultSeed}},
		Confine: runner.LevelAuto.String(),
	}
	for _, stage := range track.Stages {
		cfg.Weights[stage.ID] = weightOf(stage.Weight)
	}
	return cfg
}

// Exercise returns the configured track in the configured edition and dialect.
func (c *Config) Exercise() (*gen.Exercise, error) {
	exercise, err := c.findExercise()
	if err != nil {
		return nil, err
	}
	name := c.Dialect
	if name == "" && exercise.Dialects != nil {
		name = c.DefaultDialect
	}
	if err := c.checkEdition(); err != nil {
		return nil, err
	}
	if exercise.Track, err = dialect.Open(exercise.InEdition(c.Edition()), name); err != nil {
		return nil, c.valueError("dialect", c.Dialect, err)
	}
	return exercise, nil
}

// findExercise returns the configured track in its newest edition and the handout's dialect.
func (c *Config) findExercise() (*gen.Exercise, error) {
	exercise, found := tracks.Find(c.Track)
	if !found {
		err := fmt.Errorf("no track is called %q; there are %s", c.Track, strings.Join(tracks.IDs(), ", "))
		return nil, c.valueError("track", c.Track, err)
	}
	return &exercise, nil
}

// valueError turns err, which is about the value of a top-level key such as "track", into a usage error. It adds the key's place
// in the settings file only if the value came from that file, and not from a flag.
func (c *Config) valueError(key, value string, err error) error {
	if written := c.file.Root().Get(key).Text; written != "" && (value == written || value == c.resolve(written)) {
		err = fmt.Errorf("%s: %w", c.Where(key), err)
	}
	return usage.Wrap(err)
}

// Print writes the configuration in the form that Load reads.
func (c *Config) Print(w io.Writer) error {
	written := *c
	written.HasOverrides = false
	text, err := yamlfile.Marshal(&written)
	if err != nil {
		return fmt.Errorf("print the configuration: %w", err)
	}
	_, err = w.Write(text)
	return err
}

// DialectFile returns the file that describes the dialect, or "" for a built-in one.
func (c *Config) DialectFile() string {
	if dialect.IsName(c.Dialect) {
		return ""
	}
	return c.Dialect
}

// Files returns the paths that the settings come from or name, such as the roster and the folders of cases. Some may be "".
func (c *Config) Files() []string {
	paths := []string{c.file.Name, c.SettingsFile(), c.Roster, c.DialectFile()}
	for _, path := range c.CaseFolders() {
		paths = append(paths, *path)
	}
	return paths
}

// HasHidden reports whether hidden cases are configured.
func (c *Config) HasHidden() bool {
	return c.Suites.Hidden.Dir != "" || c.Suites.Hidden.Seed != nil
}
