package config

import (
	"cmp"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/lists"
	"isrgrade/internal/yamlfile"
)

// Load returns the default configuration, overridden by the named file if name is not empty. The defaults
// depend on the track. The argument track selects it; if that argument is empty, the file's "track" key
// does.
func Load(name, track string) (Config, error) {
	file, err := readYAML(name)
	if err != nil {
		return Config{file: yamlfile.File{Name: name}}, err // for [Config.Files]
	}
	return load(file, track)
}

// load is like [Load], for a file that has been read.
func load(file yamlfile.File, track string) (Config, error) {
	var trackOnly struct {
		Track string `yaml:"track"`
	}
	_ = yaml.Unmarshal(file.Text, &trackOnly) // Config.parse below reports any error in the file
	cfg := Config{Track: cmp.Or(track, trackOnly.Track, tracks.Default), file: file}
	exercise, err := cfg.findExercise()
	if err != nil {
		return cfg, err
	}
	cfg = Default(&exercise.Track)
	err = cfg.parse(file)
	cfg.Track = exercise.ID // the argument track takes precedence over the track in the file
	return cfg, err
}

// ForTrack returns the settings for the track that --track names, which may be "". If that is another track than their
// own, the weights, the dialect, the cases and the overrides are left out, because they fit only their own.
func (c Config) ForTrack(track string) (Config, error) {
	if track == "" || track == c.Track {
		return c, nil
	}
	for _, path := range c.CaseFolders() {
		*path = ""
	}
	other, err := Load("", track)
	c.Track = other.Track
	c.Weights = other.Weights
	c.Dialect = ""
	c.HasOverrides = false
	return c, err
}

// LoadExported returns the settings in the text of an export's settings file, or nil if it is damaged.
func LoadExported(text []byte) *Config {
	file, err := yamlfile.New("", text, "")
	if err != nil {
		return nil
	}
	cfg, err := load(file, "")
	if err != nil {
		return nil
	}
	return &cfg
}

// maxConfigSize is the size limit for a settings file. A file with all the default settings has about 1 KiB.
const maxConfigSize = 64 << 10

// readYAML reads grading.yaml. It returns an empty file for an empty name.
func readYAML(name string) (yamlfile.File, error) {
	if name == "" {
		return yamlfile.File{}, nil
	}
	text, err := inputfile.Read(name, maxConfigSize)
	if err != nil {
		return yamlfile.File{}, usage.Errorf("read the settings: %w", err)
	}
	var keys []string
	for _, key := range Keys() {
		table, _, _ := strings.Cut(key.Name, ".")
		keys = lists.AppendNew(keys, table)
	}
	file, err := yamlfile.New(name, text, "this file can have only "+strings.Join(keys, ", "))
	return file, usage.Wrap(err)
}

// parse overrides the current values with those in the file.
func (c *Config) parse(file yamlfile.File) error {
	defaults := c.Weights
	c.file, c.Weights = file, nil
	if err := file.Decode(c); err != nil {
		return usage.Wrap(err)
	}
	c.readSeeds()
	if c.Suites.Edition == nil && c.predatesEditions() {
		c.Suites.Edition = new(1)
	}
	if c.Weights == nil {
		c.Weights = map[string]weight{}
	}
	if c.Weights[cases.OwnStage] == "" { // No number can name the default for extra cases, so null does.
		delete(c.Weights, cases.OwnStage)
	}
	for id, weight := range defaults {
		// With extra cases, a missing weight for the cases outside the stages selects [averageWeight].
		if _, given := c.Weights[id]; !given && (id != cases.OwnStage || c.Suites.Extra == "") {
			c.Weights[id] = weight
		}
	}
	for _, path := range c.CaseFolders() {
		*path = c.resolve(*path)
	}
	for i, path := range c.AllowRead {
		c.AllowRead[i] = c.resolve(path)
	}
	if !dialect.IsName(c.Dialect) { // it is the path of a file that describes a format
		c.Dialect = c.resolve(c.Dialect)
	}
	// These two are read from their text, without YAML's conversion of values to numbers.
	c.Title, c.Roster = oneLine(file.Root().Get("title").Text), c.resolve(file.Root().Get("roster").Text)
	return nil
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// readSeeds reads the seeds again from their text, because the YAML library rounds a quoted number to a float64.
func (c *Config) readSeeds() {
	seeds := map[string]*uint64{"suites.random.seed": &c.Suites.Random.Seed, "suites.hidden.seed": c.Suites.Hidden.Seed}
	walk(c.file.Root(), "", func(path string, value yamlfile.Value) {
		exact, err := strconv.ParseUint(value.Text, 10, 64)
		if seed := seeds[path]; seed != nil && err == nil && float64(exact) == float64(*seed) {
			*seed = exact
		}
	})
}

// resolve makes a path absolute, relative to the folder of the configuration file.
func (c *Config) resolve(path string) string {
	if path == "" || filepath.IsAbs(path) {
		return path
	}
	return Absolute(filepath.Join(filepath.Dir(c.file.Name), path))
}

// errorAt returns a usage error for the setting at path, a dotted key such as "limits.cpu". The format and
// args describe the problem, and advice says what to write instead. The error includes the line number if
// the value came from the file.
func (c *Config) errorAt(path, advice, format string, args ...any) error {
	return usage.Wrap(c.file.ErrorAt(path, advice, format, args...))
}

// Where describes the setting at path, a dotted key such as "limits.cpu", for a message. If the setting
// came from the file, the key is preceded by the file name and line number.
func (c *Config) Where(path string) string { return c.file.Where(path) }

// MakePathsAbsolute makes the paths of the cases and the dialect file absolute, so that the configuration works from any
// folder once it is printed or stored.
func (c *Config) MakePathsAbsolute() {
	for _, path := range c.CaseFolders() {
		*path = Absolute(*path)
	}
	if c.DialectFile() != "" {
		c.Dialect = Absolute(c.Dialect)
	}
}

// Absolute returns the absolute form of path, or path itself if it is empty or that fails.
func Absolute(path string) string {
	if full, err := filepath.Abs(path); err == nil && path != "" {
		return full
	}
	return path
}
