package config

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/osfile"
	"isrgrade/internal/yamlfile"
	"isrgrade/reference"
)

// Stored returns the configuration as "batch" stores it in its output folder. It omits title and
// roster, which the folder stores separately, and the settings that a run must not inherit.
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
	file, err := yamlfile.New(name, []byte(text), "give --config, or a new output folder")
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
	text, err := c.WithOutputPenalty().Stored()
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
func (c Config) File() manifest.ConfigFile {
	return manifest.ConfigFile{Path: Absolute(c.file.Name), Digest: digest(c.file), Settings: c.settingsDigest()}
}

// settingsDigest hashes the settings and the keys that name them, or returns "" if they cannot be printed. Neither has
// the retired key "overrides", so deleting that does not end the flags that an output folder remembers.
func (c Config) settingsDigest() string {
	hash := sha256.New()
	if err := c.Print(hash); err != nil {
		return ""
	}
	fmt.Fprintln(hash, slices.Sorted(slices.Values(c.Named())))
	return fmt.Sprintf("%x", hash.Sum(nil))
}

// Recheck reads again the settings file that an earlier run used, and returns last with Changed set if the file's content
// differs now. A file that no longer exists, or that this member of a team may not read, counts as unchanged.
func Recheck(last manifest.ConfigFile) manifest.ConfigFile {
	info, err := os.Stat(last.Path)
	last.Changed = false
	last.IsGone = last.Path != "" && err != nil
	if err == nil && info.Mode().IsRegular() { // a pipe cannot be read again
		now, err := readYAML(last.Path)
		last.Changed = !errors.Is(err, fs.ErrPermission) && (err != nil || digest(now) != last.Digest)
	}
	return last
}

func digest(file yamlfile.File) string { return fmt.Sprintf("%x", sha256.Sum256(file.Text)) }

// NonDefaultKeys returns the keys to which the text of an exported settings file gives other values than their defaults.
// A key has no Flag if the flag could not give its value.
func NonDefaultKeys(text []byte) ([]Key, error) {
	exported := LoadExported(text)
	if exported == nil {
		return nil, errors.New("the exported settings are damaged")
	}
	cfg := *exported
	defaults, err := Load("", cfg.Track)
	defaults.Track = tracks.Default
	defaults.Suites.Edition = cfg.Suites.Edition // an update keeps it; see [Inputs.Exported]
	if cfg.Dialect == reference.Handout {
		cfg.Dialect = ""
	}
	defaults.OutputPenalty = Config{Strict: cfg.Strict}.WithOutputPenalty().OutputPenalty
	cfg = cfg.WithOutputPenalty().withoutDefaultTotal()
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

// FollowMove corrects the paths of stored settings after the assignment's folder has been moved from one place to
// another. It changes only those that are gone from the first, and exist in the second.
func (c *Config) FollowMove(from, to string) {
	c.Relocate(func(path string) string {
		inside, err := filepath.Rel(from, path)
		wasInside := err == nil && filepath.IsAbs(path) && filepath.IsLocal(inside)
		if wasInside && !osfile.Exists(path) && osfile.Exists(filepath.Join(to, inside)) {
			return filepath.Join(Absolute(to), inside)
		}
		return path
	})
}

// Relocate replaces the paths of the dialect and of the folders of cases with what newPath returns for them.
func (c *Config) Relocate(newPath func(string) string) {
	c.Dialect = newPath(c.Dialect)
	for _, path := range c.CaseFolders() {
		*path = newPath(*path)
	}
}
