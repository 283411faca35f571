package config

import (
	"cmp"
	"path/filepath"

	"github.com/goccy/go-yaml"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/dialect"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/yamlfile"
)

// Load returns the defaults overridden by the named file, if name is not empty. A non-empty track
// replaces the file's track when the defaults are chosen.
func Load(name, track string) (Config, error) {
	file, err := readYAML(name)
	if err != nil {
		return Config{}, err
	}
	var named struct {
		Track string `yaml:"track"`
	}
	_ = yaml.Unmarshal(file.Text, &named) // parse reports errors in the file
	loaded := Config{Track: cmp.Or(track, named.Track, tracks.Default), file: file}
	exercise, err := loaded.Exercise()
	if err != nil {
		return loaded, err
	}
	loaded = Default(&exercise.Track)
	err = loaded.parse(file)
	return loaded, err
}

const maxConfigSize = 64 << 10 // the defaults, printed, take about 1 KiB

// readYAML reads grading.yaml. It returns an empty file for an empty name.
func readYAML(name string) (yamlfile.File, error) {
	if name == "" {
		return yamlfile.File{}, nil
	}
	text, err := inputfile.Read(name, maxConfigSize)
	if err != nil {
		return yamlfile.File{}, usage.Errorf("--config: %w", err)
	}
	file, err := yamlfile.New(name, text, "`isrgrade batch --print-config` shows all keys and their values")
	return file, usage.Wrap(err)
}

// parse overrides the current values with those in the file.
func (c *Config) parse(file yamlfile.File) error {
	weights := c.Weights
	c.file = file
	if err := file.Decode(c); err != nil {
		return usage.Wrap(err)
	}
	if c.Weights == nil {
		c.Weights = map[string]weight{}
	}
	for id, weight := range weights {
		if _, given := c.Weights[id]; !given {
			c.Weights[id] = weight
		}
	}
	c.Suites.Cases = c.resolve(c.Suites.Cases)
	c.Suites.Hidden.Dir = c.resolve(c.Suites.Hidden.Dir)
	if !dialect.IsName(c.Dialect) {
		c.Dialect = c.resolve(c.Dialect)
	}
	return c.readClassKeys()
}

// resolve makes a path absolute, relative to the folder of the configuration file.
func (c *Config) resolve(path string) string {
	if path == "" || filepath.IsAbs(path) {
		return path
	}
	return Absolute(filepath.Join(filepath.Dir(c.file.Name), path))
}

// wrong returns an error for the value at a path of keys, with its line if it came from
// the file.
func (c *Config) wrong(path, want, what string, args ...any) error {
	return usage.Wrap(c.file.Wrong(path, want, what, args...))
}

// Where returns a path of keys, after its file and line if it came from the file.
func (c *Config) Where(path string) string { return c.file.Where(path) }

// Absolute returns the absolute form of path, or path itself if that fails.
func Absolute(path string) string {
	if full, err := filepath.Abs(path); err == nil {
		return full
	}
	return path
}
