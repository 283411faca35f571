package config

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/internal/yamlfile"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// "isrgrade export student" writes the public part of an assignment's settings to isrgrade.yaml, and the commands for
// students read that file without being asked to. An instructor may run them on a folder that a student has handed in, so
// the file is not trusted: it cannot weaken the sandbox, or make isrgrade read anything outside its folder.

// PublicName is the name of the settings file in a students' folder.
const PublicName = "isrgrade.yaml"

// InstructorsCases is the title that students see for the part of a suite with the cases that belong to no stage. The usual
// title of that part calls them the user's own cases, which is wrong if the instructor wrote them.
const InstructorsCases = "cases of this assignment"

// publicConfig has only the [Public] fields of [Config], so that YAML can neither write nor read the others.
type publicConfig struct {
	Track   string            `yaml:"track"`
	Dialect string            `yaml:"dialect,omitempty"`
	Points  weight            `yaml:"points,omitempty"`
	Weights map[string]weight `yaml:"weights"`
	Suites  publicSuites      `yaml:"suites,omitempty"`
	Strict  bool              `yaml:"strict"`
	Limits  Limits            `yaml:"limits"`

	OutputPenalty weight `yaml:"output-penalty,omitempty"`
}

type publicSuites struct {
	Edition *int   `yaml:"edition,omitempty"`
	Cases   string `yaml:"cases,omitempty"`
	Extra   string `yaml:"extra,omitempty"`
	Random  Random `yaml:"random,omitempty"`
}

// PublicFileAround returns the isrgrade.yaml in the nearest folder that is or contains path, or "". The result is
// relative if path is.
func PublicFileAround(path string) string {
	start := Absolute(path)
	for folder := start; ; folder = filepath.Dir(folder) {
		if _, err := os.Lstat(filepath.Join(folder, PublicName)); err == nil {
			up, _ := filepath.Rel(start, folder) // it cannot fail, because folder contains start
			return filepath.Join(path, up, PublicName)
		}
		if folder == filepath.Dir(folder) {
			return ""
		}
	}
}

// PublicFileFor returns the isrgrade.yaml that applies to a program or folder, or "" if there is none or path is empty.
// For a program that is neither in a students' folder nor in a course folder, that is the file of the current directory.
func PublicFileFor(path string) string {
	if path == "" {
		return ""
	}
	if name := PublicFileAround(path); name != "" || toolchain.CourseAround(path) != "" {
		return name
	}
	return PublicFileAround(".")
}

// LoadPublic is like [Load], for an isrgrade.yaml. If the argument track names another track than the file does, the
// weights, the dialect and the cases of the file are left out, because they fit only its own track.
func LoadPublic(name, track string) (Config, error) {
	file, err := readPublic(name)
	if err != nil {
		return Config{}, usage.Wrap(err)
	}
	cfg, err := load(file, "")
	if err != nil {
		return cfg, err
	}
	cfg.isPublic = true
	cfg.Suites.studentsFolder = filepath.Dir(name)
	err = cfg.checkInside("dialect", cfg.DialectFile())
	for key, path := range cfg.CaseFolders() {
		err = cmp.Or(err, cfg.checkInside(key.Name, *path))
	}
	if err != nil {
		return cfg, err
	}
	return cfg.ForTrack(track)
}

// readPublic reads an isrgrade.yaml, and checks that it has only public keys.
func readPublic(name string) (yamlfile.File, error) {
	// Only a regular file is read. A symbolic link could point to the secret grading.yaml, and reading a pipe would block.
	if info, err := os.Lstat(name); err == nil && !info.Mode().IsRegular() {
		return yamlfile.File{}, fmt.Errorf("%s is not a regular file; restore it from the folder that was handed out", name)
	}
	text, err := inputfile.Read(name, maxConfigSize)
	if err != nil {
		return yamlfile.File{}, fmt.Errorf("read the settings: %w", err)
	}
	public := lists.Filter(Keys(), func(key Key) bool { return key.Has(Public) })
	file, err := yamlfile.New(name, text, "this file can have only "+KeyNames(public))
	if err != nil {
		return file, err
	}
	return file, file.Decode(new(publicConfig))
}

// checkInside makes sure that an untrusted isrgrade.yaml refers to nothing outside its own folder. The argument path is the
// resolved value of the given key. It is an error if the file gives an absolute path, if path or a symbolic link below it
// leads out of the folder, or if there is a pipe, device or socket among the files.
func (c *Config) checkInside(key, path string) error {
	if path == "" {
		return nil
	}
	written := c.file.Root()
	for part := range strings.SplitSeq(key, ".") {
		written = written.Get(part)
	}
	if filepath.IsAbs(written.Text) || !c.hasOnlyOwnFiles(path) {
		const advice = "give a relative path to ordinary files inside that folder"
		return c.errorAt(key, advice, "%q leaves the folder of %s", written.Text, PublicName)
	}
	return nil
}

// hasOnlyOwnFiles reports whether everything at path is an ordinary file or folder inside that of the settings file.
func (c *Config) hasOnlyOwnFiles(path string) bool {
	folder := osfile.RealPath(filepath.Dir(c.file.Name))
	isInside := true
	// An error of the walk is ignored here, because it recurs when the path is read.
	_ = filepath.WalkDir(osfile.RealPath(path), func(name string, entry fs.DirEntry, _ error) error {
		isSpecial := entry != nil && entry.Type()&(fs.ModeNamedPipe|fs.ModeDevice|fs.ModeSocket) != 0
		if isSpecial || !osfile.Within(osfile.RealPath(name), folder) {
			isInside = false
			return fs.SkipAll
		}
		return nil
	})
	return isInside
}

// PublicFile returns the isrgrade.yaml that the configuration was loaded from, or "" if it has another source.
func (c *Config) PublicFile() string {
	if !c.isPublic || c.isFound {
		return ""
	}
	return c.file.Name
}

// dropAddedCases removes the assignment's extra and random cases, for a student who tries cases of their own.
func (c *Config) dropAddedCases() {
	c.Suites.Extra, c.Suites.Random.Count = "", 0
	defaults, _ := Load("", c.Track) // it cannot fail without a file
	c.Weights[cases.OwnStage] = cmp.Or(c.Weights[cases.OwnStage], defaults.Weights[cases.OwnStage])
}

// TrackWithoutFlag returns the track that the configuration would have without the flag --track.
func (c *Config) TrackWithoutFlag() string {
	return cmp.Or(c.file.Root().Get("track").Text, tracks.Default)
}

// PublicNote returns the sentence that tells the reader of a report which file has the public settings, or "".
func (c *Config) PublicNote() string {
	if !c.isPublic {
		return ""
	}
	return cmp.Or(c.OtherTrackNote(), fmt.Sprintf("The settings are from %s.", c.file.Name))
}

// OtherTrackNote returns a sentence if --track has left out a part of a file that --config does not name, or "".
func (c *Config) OtherTrackNote() string {
	if !c.isPublic && !c.isFound || c.Track == c.TrackWithoutFlag() {
		return ""
	}
	isLeftOut := func(path string) bool {
		return strings.HasPrefix(path, "weights.") || path == "dialect" ||
			slices.ContainsFunc(Keys(), func(key Key) bool { return key.Name == path && key.Folder != "" })
	}
	if !c.isPublic && !slices.ContainsFunc(c.Named(), isLeftOut) {
		return ""
	}
	const text = "%s is for the exercise %s, so its weights, dialect and cases are not used."
	return fmt.Sprintf(text, c.file.Name, c.TrackWithoutFlag())
}

// WithoutHidden returns the configuration without its hidden cases, for files that students can read. It fails if the
// remaining settings would reveal those cases: if the random cases have the hidden seed, or if the folder of the hidden
// cases is inside that of the visible ones.
func (c Config) WithoutHidden() (Config, error) {
	hidden := c.Suites.Hidden
	if c.Suites.revealHiddenSeed() {
		return c, c.errorAt("suites.random.seed", "give the random cases another seed", "students get this seed, and it is also the hidden one")
	}
	for key, path := range c.CaseFolders() {
		if hidden.Dir != "" && key.Has(Public) && osfile.Within(osfile.RealPath(hidden.Dir), osfile.RealPath(*path)) {
			return c, c.errorAt("suites.hidden.dir", "move them to a folder of their own", "the hidden cases are inside the folder of the visible ones, which students get")
		}
	}
	c.Suites.Hidden, c.Show = Hidden{}, string(DefaultShow)
	return c, nil
}

// PublicText returns the text of an isrgrade.yaml with the public part of the configuration. The paths in the
// configuration must already be relative to that file. Of the weights, only those of the parts in ids are written.
func (c Config) PublicText(ids []string) ([]byte, error) {
	// Name the dialect even if it is the default. Otherwise a student's check could switch to the other built-in dialect,
	// and accept a program that the instructor's grading rejects.
	c.Dialect = cmp.Or(c.Dialect, reference.Handout)
	c.Weights = maps.Clone(c.Weights)
	maps.DeleteFunc(c.Weights, func(id string, _ weight) bool { return !slices.Contains(ids, id) })
	if c.Suites.Random.Count == 0 {
		c.Suites.Random = Random{}
	}
	suites := publicSuites{c.Suites.Edition, c.Suites.Cases, c.Suites.Extra, c.Suites.Random}
	c = c.WithOutputPenalty()
	public := publicConfig{c.Track, c.Dialect, c.Points, c.Weights, suites, c.Strict, c.Limits, c.OutputPenalty}
	text, err := yamlfile.Marshal(public)
	const heading = "# The settings of this assignment, which isrgrade check reads. Changing them does not change your grade.\n"
	return append([]byte(heading), text...), err
}
