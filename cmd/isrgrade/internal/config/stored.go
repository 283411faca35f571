package config

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"reflect"
	"strconv"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/internal/yamlfile"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Stored returns the configuration as "batch" stores it in its output folder. It omits title, roster and
// overrides, which the folder stores separately, and the settings that a run must not inherit.
func (c Config) Stored() (string, error) {
	var text bytes.Buffer
	c = c.WithoutClass().withoutMachine()
	err := c.Print(&text)
	return text.String(), err
}

// withoutMachine resets jobs, which depends on the machine, and the confinement: a run that once went without a
// sandbox must not leave later submissions without one.
func (c Config) withoutMachine() Config {
	c.Jobs, c.Confine = 0, runner.LevelAuto.String()
	return c
}

// LoadStored reads the text that [Config.Stored] returned for a track. Errors mention the given name.
func LoadStored(name, track, text string) (Config, error) {
	cfg, err := Load("", track)
	if err != nil {
		return cfg, err
	}
	file, err := yamlfile.New(name, []byte(text), "give --config")
	if err != nil {
		return cfg, usage.Wrap(err)
	}
	err = cfg.parse(file)
	return cfg.withoutMachine(), err // release 1.3.0 stored the confinement
}

// Values returns the stored settings that have a value, as YAML, by their dotted paths.
func (c Config) Values() (map[string]string, error) {
	text, err := c.Stored()
	if err != nil {
		return nil, err
	}
	values := map[string]string{}
	walk(yamlfile.File{Text: []byte(text)}.Root(), "", func(path string, value yamlfile.Value) {
		values[path] = value.Text
		if strings.ContainsAny(value.Text, "/\\ ") { // a path or an address
			values[path] = strconv.Quote(value.Text)
		}
	})
	var paths []string
	for _, path := range c.AllowRead {
		paths = append(paths, strconv.Quote(path))
	}
	if len(paths) > 0 {
		values["allow-read"] = "[" + strings.Join(paths, ", ") + "]"
	}
	return values, nil
}

// Named returns the dotted paths of the settings that the file names. An empty table names all that it could hold.
func (c Config) Named() []string {
	var paths []string
	walk(c.file.Root(), "", func(path string, _ yamlfile.Value) { paths = append(paths, path) })
	return paths
}

// walk visits the values below a table that hold no others, except the overrides.
func walk(table yamlfile.Value, prefix string, visit func(path string, value yamlfile.Value)) {
	for _, entry := range table.Entries() {
		switch {
		case entry.Key == "overrides":
		case entry.Key == "<<": // YAML's merge key
			walk(entry, prefix, visit)
		case len(entry.Entries()) > 0:
			walk(entry, prefix+entry.Key+".", visit)
		default:
			visit(prefix+entry.Key, entry)
		}
	}
}

// File identifies the file that the configuration was loaded from.
func (c Config) File() class.ConfigFile {
	return class.ConfigFile{Path: Absolute(c.file.Name), Digest: digest(c.file)}
}

// Recheck returns the file with Changed set if its content differs now. A file that is gone has not changed.
func Recheck(last class.ConfigFile) class.ConfigFile {
	last.Changed = false
	if info, err := os.Stat(last.Path); err == nil && info.Mode().IsRegular() { // a pipe cannot be read again
		now, err := readYAML(last.Path)
		last.Changed = err != nil || digest(now) != last.Digest
	}
	return last
}

func digest(file yamlfile.File) string { return fmt.Sprintf("%x", sha256.Sum256(file.Text)) }

// DifferentKeys returns the keys that affect grades and whose values differ between the settings of a run and those of
// a file. It names no values, because one may be a secret seed.
func DifferentKeys(run, file Config) []string {
	run.MakePathsAbsolute()
	var keys []string
	for _, setting := range []struct {
		key    string
		differ bool
	}{
		{"track", run.Track != file.Track},
		{"dialect", cmp.Or(run.Dialect, reference.Handout) != cmp.Or(file.Dialect, reference.Handout)},
		{"weights", run.Track == file.Track && !maps.Equal(run.Weights, file.Weights)},
		{"suites.cases", run.Suites.Cases != file.Suites.Cases},
		{"suites.random", run.Suites.Random != file.Suites.Random},
		{"suites.hidden", !reflect.DeepEqual(run.Suites.Hidden, file.Suites.Hidden)},
		{"strict", run.Strict != file.Strict},
		{"limits", run.Limits != file.Limits},
		{"overrides", len(run.Overrides) < len(file.Overrides)},
	} {
		if setting.differ {
			keys = append(keys, setting.key)
		}
	}
	return keys
}
