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
	"time"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/internal/lists"
	"isrgrade/internal/yamlfile"
	"isrgrade/reference"
)

// Stored returns the configuration as "batch" stores it in its output folder. It omits title, roster and
// overrides, which the folder stores separately, and the settings that a run must not inherit.
func (c Config) Stored() (string, error) {
	var text bytes.Buffer
	c = c.Only(Stored)
	err := c.Print(&text)
	return text.String(), err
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
	return cfg.Only(Stored), err // release 1.3.0 also stored the confinement, which must not be inherited
}

// Values returns the settings that [Config.Stored] would store, as a map from a dotted key, such as "limits.cpu", to its
// value in YAML syntax. Settings without a value are absent, and so is the edition, which an output folder cannot lose.
func (c Config) Values() (map[string]string, error) {
	c.Suites.Edition = nil
	text, err := c.Stored()
	if err != nil {
		return nil, err
	}
	values := map[string]string{}
	walk(yamlfile.File{Text: []byte(text)}.Root(), "", func(path string, value yamlfile.Value) {
		values[path] = value.Text
		if strings.ContainsAny(value.Text, "/\\ ") { // quote a file path or a URL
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

// Named returns the dotted keys, such as "limits.cpu", of the settings that are written in the settings file, as opposed to
// those that have their defaults. For an empty table, it returns the table's own key, which stands for all the settings in
// that table.
func (c Config) Named() []string {
	var paths []string
	walk(c.file.Root(), "", func(path string, _ yamlfile.Value) { paths = append(paths, path) })
	return paths
}

// walk calls visit for each leaf of a YAML table, that is, for each value that has no entries of its own. It passes the
// leaf's dotted key, after prefix. The section "overrides" is skipped.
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

// Recheck reads again the settings file that an earlier run used, and returns last with Changed set if the file's content
// differs now. A file that no longer exists counts as unchanged.
func Recheck(last class.ConfigFile) class.ConfigFile {
	info, err := os.Stat(last.Path)
	last.Changed = false
	last.IsGone = last.Path != "" && err != nil
	if err == nil && info.Mode().IsRegular() { // a pipe cannot be read again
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
	run.Dialect = cmp.Or(run.Dialect, reference.Handout)
	file.Dialect = cmp.Or(file.Dialect, reference.Handout)
	if run.Track != file.Track { // another track has other stages anyway
		run.Weights = file.Weights
	}
	if !run.HasOtherEditionThan(&file) {
		run.Suites.Edition = file.Suites.Edition
	}
	if run.Suites.Extra != file.Suites.Extra { // extra cases bring another default for weights.own
		run.Weights = withoutDefaultOwn(run.Weights)
		file.Weights = withoutDefaultOwn(file.Weights)
	}
	if len(run.Overrides) >= len(file.Overrides) { // those of a run may have been resolved, so only their number is compared
		run.Overrides = file.Overrides
	}
	var keys []string
	for _, key := range Keys() {
		if key.Has(AffectsGrades) && !reflect.DeepEqual(run.Field(key), file.Field(key)) {
			keys = lists.AppendNew(keys, key.group())
		}
	}
	return keys
}

// withoutDefaultOwn returns a copy of weights that has weights.own only if it differs from the default without extra cases.
func withoutDefaultOwn(weights map[string]weight) map[string]weight {
	weights = maps.Clone(weights)
	if weights[cases.OwnStage] == weightOf(ownWeight) {
		delete(weights, cases.OwnStage)
	}
	return weights
}

// NonDefaultKeys returns the keys to which the text of an exported settings file gives other values than their defaults.
// A key has no Flag if the flag could not give its value.
func NonDefaultKeys(text []byte) ([]Key, error) {
	file, err := yamlfile.New("", text, "")
	if err != nil {
		return nil, err
	}
	cfg, err := load(file, "")
	if err != nil {
		return nil, err
	}
	defaults, err := Load("", cfg.Track)
	defaults.Track = tracks.Default
	defaults.Suites.Edition = cfg.Suites.Edition // an update keeps it; see [Inputs.Exported]
	if cfg.Dialect == reference.Handout {
		cfg.Dialect = ""
	}
	withTimeout := defaults.Limits
	if cpu, err := time.ParseDuration(cfg.Limits.CPU); err == nil {
		withTimeout.SetCPU(cpu)
	}
	var keys []Key
	for _, key := range Keys() {
		if key.Name == "limits" && cfg.Limits != withTimeout {
			key.Flag = ""
		}
		if key.Has(Exported) && !reflect.DeepEqual(cfg.Field(key), defaults.Field(key)) {
			keys = append(keys, key)
		}
	}
	return keys, err
}
