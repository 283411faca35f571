package setup

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/session"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
)

// storedSettings is the JSON form in which an output folder stores how it was graded.
type storedSettings struct {
	Track  string `json:"track"`
	Config string `json:"config"` // in the format of grading.yaml
	// Flags names the flags of this and earlier runs that still apply. It is nil if they are unknown.
	Flags []string `json:"flags"`
	// Written has the [config.Config.WrittenValues] of the file that was last read, or is nil if they are unknown.
	Written map[string]string `json:"written,omitzero"`
	// Release 1.3.0 stored the next two settings here, and not in Config. They are read only to open its output folders.
	Locate    bool     `json:"locate,omitempty"`
	AllowRead []string `json:"allow_read,omitempty"`
}

// LastConfig returns the configuration of the last run in the output folder out.
func LastConfig(out string, state *session.StoredState) (config.Config, error) {
	var stored storedSettings
	if err := json.Unmarshal(state.Settings(), &stored); err != nil {
		const text = "the settings stored in %s are damaged (%v); give --config, or a new output folder"
		return config.Config{}, usage.Errorf(text, out, err)
	}
	cfg, err := config.LoadStored("the settings stored in "+out, stored.Track, stored.Config)
	cfg.Show, cfg.Site = cmp.Or(string(state.Show()), cfg.Show), state.Site()
	cfg.Locate, cfg.AllowRead = cfg.Locate || stored.Locate, append(cfg.AllowRead, stored.AllowRead...)
	return cfg, err
}

// LastFlags returns the names of the flags that the settings of the last run came from. It returns nil only if
// that run has not stored them.
func LastFlags(state *session.StoredState) []string { return lastStored(state).Flags }

func lastStored(state *session.StoredState) (stored storedSettings) {
	_ = json.Unmarshal(state.Settings(), &stored) // A folder without settings has stored nothing.
	return stored
}

// readLastRun returns what the output folder out remembers, for a command with the given file and flags.
func readLastRun(out string, state *session.StoredState, in config.Inputs) (config.LastRun, error) {
	last := config.LastRun{Title: state.Title(), Roster: state.RosterFile()}
	if state.Settings() == nil {
		return last, nil
	}
	settings, err := LastConfig(out, state)
	if err != nil && in.File != nil { // Damaged settings must not stop a run that replaces them.
		return last, nil
	}
	if track, _ := in.Flags["track"].(string); err == nil {
		settings, err = settings.ForTrack(track)
	}
	// Drop the paths that do not exist here: another machine may have graded a shard and stored them.
	settings.AllowRead = lists.Filter(settings.AllowRead, osfile.Exists)
	settings = followAssignment(out, state, settings)
	last.Settings = &settings
	last.Flags = LastFlags(state)
	last.Written = lastStored(state).Written
	if read := LastFile(state); in.File != nil && in.File.IsFound() {
		isSame := osfile.SameFile(read.Path, in.File.File().Path)
		last.HasReadFile = in.File.File().HasSettingsOf(read) && (isSame || read.IsGone)
		last.HasEditedFile = isSame && !last.HasReadFile
	}
	in.Last = last
	_, statErr := os.Stat(settings.DialectFile())
	isGone := settings.DialectFile() != "" && errors.Is(statErr, fs.ErrNotExist)
	if isGone && in.KeepsLastRun() && in.Flags["dialect"] == nil {
		const text = "%s was graded in the dialect %s, which is gone; restore that file, or give --dialect"
		return last, usage.Errorf(text, out, settings.DialectFile())
	}
	return last, err
}

// IsFileOf reports whether an output folder was made with a settings file, which may have been edited since.
func IsFileOf(state *session.StoredState, file *config.Config) bool {
	return osfile.SameFile(state.ConfigFile().Path, file.File().Path)
}

// SettingsToStore returns the storedSettings of a run with the named flags, as JSON.
func SettingsToStore(cfg config.Config, flags []string, state *session.StoredState) ([]byte, error) {
	text, err := cfg.Stored()
	if err != nil {
		return nil, err
	}
	stored := storedSettings{Track: cfg.Track, Config: text, Flags: append([]string{}, flags...)}
	stored.Written = lastStored(state).Written
	if file := cfg.AsWritten(); file != nil {
		stored.Written = file.WrittenValues()
	}
	return json.Marshal(stored)
}

// ReadGrades reads the results from path, which is an output folder or the results.json in it. It first rewrites the
// reports if a decide command was interrupted there. It also checks whether the settings file has changed since the last
// run.
func ReadGrades(path string) (grades.Grades, error) {
	out := path
	if osfile.IsFile(path) {
		out = filepath.Dir(path)
	}
	if err := session.Recover(out, config.FindTrack); err != nil {
		return grades.Grades{}, err
	}
	book, err := grades.Read(path)
	book.RecheckConfig(config.Recheck)
	return book, err
}
