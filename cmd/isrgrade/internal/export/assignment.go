package export

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
	"isrgrade/runner"
)

// The names of the files and folders inside an export.
const (
	exportedConfig  = "grading.yaml"
	exportedDialect = "isrgrade-dialect.yaml"
)

// An Assignment is a configuration that is ready to be exported. Its cases have already been loaded, so that the instructor
// sees any error in them at the time of the export, and not later on a platform or on a student's machine.
type Assignment struct {
	Notes  []string // remarks for the instructor
	Inputs outfile.Inputs
	// MayGetDefaultSeed is set if there is no settings file, so that batch may add hidden cases; see
	// [config.Inputs.DefaultSeed].
	MayGetDefaultSeed bool

	config   config.Config
	settings config.Settings
	// hiddenDir is the instructor's folder of hidden cases, or "". [Assignment.WithoutHidden] removes that folder from
	// config, but keeps this field, so that [Assignment.Secrets] can still return it.
	hiddenDir string
}

// NewAssignment returns the assignment of a configuration. It has only the settings that are exported.
func NewAssignment(ctx context.Context, cfg config.Config) (Assignment, error) {
	settings, err := cfg.Settings(ctx)
	a := Assignment{Notes: settings.Notes, config: cfg.Only(config.Exported), settings: settings, hiddenDir: cfg.Suites.Hidden.Dir}
	a.Inputs = cfg.Files()
	return a, err
}

// WithoutHidden returns the assignment without its hidden cases, for an export that students can read.
func (a Assignment) WithoutHidden(ctx context.Context) (Assignment, error) {
	public, err := a.config.WithoutHidden()
	if err = cmp.Or(err, a.config.CheckSecrecy(a.settings.Parts)); err != nil || !a.config.HasHidden() {
		return a, err
	}
	a.config = public
	if !a.settings.HasVisiblePoints() {
		a.config.Weights = config.Default(a.Track()).Weights
		if a.config.Suites.Extra != "" {
			delete(a.config.Weights, cases.OwnStage)
		}
		a.Notes = append(slices.Clip(a.Notes),
			"only the hidden cases are worth points, so the export gives the visible ones their default weights.")
	}
	a.settings, err = a.config.Settings(ctx)
	return a, err
}

// WithoutLateRule returns the assignment for an export that knows no due date, and reports whether it had a rule.
func (a Assignment) WithoutLateRule() (_ Assignment, hadRule bool) {
	hadRule = a.config.Late != config.Late{}
	a.config.Late = config.Late{}
	return a, hadRule
}

// HasHidden reports whether the assignment has hidden cases.
func (a Assignment) HasHidden() bool { return a.config.HasHidden() }

// Track returns the assignment's track, in its dialect.
func (a Assignment) Track() *cases.Track { return a.settings.Suite.Track() }

// Total returns the points that the assignment is worth.
func (a Assignment) Total() result.Total { return a.settings.Total }

// PointsLine says how the assignment's points are divided.
func (a Assignment) PointsLine() string { return a.settings.PointsLine() }

// IsFor reports whether the assignment has this track and dialect. A copy of a dialect file counts as the same dialect.
func (a Assignment) IsFor(track *cases.Track) bool {
	name, files := dialectExport(track.Model)
	ownName, ownFiles := dialectExport(a.Track().Model)
	return track.ID == a.Track().ID && name == ownName && reflect.DeepEqual(files, ownFiles)
}

// String names the exercise and its edition for a message, and its dialect unless that is the handout's.
func (a Assignment) String() string {
	track := a.Track()
	exercise := "the exercise " + track.ID
	if track.Dialect != nil {
		exercise += " in the dialect " + textfmt.Visible(track.DialectName())
	}
	return result.WithEdition(exercise, a.config.EditionInUse())
}

// HasConfigFile reports whether the settings come from an instructor's file.
func (a Assignment) HasConfigFile() bool { return a.config.SettingsFile() != "" }

// Secrets returns the paths that students must not read: the settings file, otherFile, and the folder of
// hidden cases. It omits those that do not exist, and resolves symbolic links.
func (a Assignment) Secrets(otherFile string) []string {
	var paths []string
	for _, path := range []string{a.config.SettingsFile(), otherFile, a.hiddenDir} {
		if osfile.Exists(path) {
			paths = lists.AppendNew(paths, osfile.RealPath(path))
		}
	}
	return paths
}

// ConfinementNotes returns a warning if an autograder may be unable to offer the configured sandbox.
func (a Assignment) ConfinementNotes() []string {
	if a.settings.Confine < runner.LevelRestricted {
		return nil
	}
	return []string{fmt.Sprintf("the configuration requires the confinement level %s. If the platform does not allow it, nothing is graded; "+
		"set confine: auto to use the strongest level available.", a.settings.Confine)}
}

// TemplateNotes returns a warning if the executable in a template without settings would check other cases.
func (a Assignment) TemplateNotes() []string {
	if a.config.EditionInUse() == 0 || a.config.HasNewestCases() {
		return nil
	}
	const text = "the autograder has edition %d; unless the template repository has the files of isrgrade export " +
		"student for that edition, a student's check uses edition %d, and shows other points."
	return []string{fmt.Sprintf(text, a.config.Edition(), cases.NewestEdition)}
}

// GradingFiles returns the grading.yaml of an autograder, and the cases and the dialect file that it refers to.
func (a Assignment) GradingFiles() ([]File, error) {
	cfg, files, err := a.copyFiles()
	if err != nil {
		return nil, err
	}
	var text bytes.Buffer
	// An instructor may edit the file, or use it in place of a lost one.
	err = cfg.PrintEditable(&text, slices.Contains(cfg.Explicit(), config.OwnWeightKey))
	file := plainFile(exportedConfig, text.Bytes())
	if cfg.Suites.Hidden.Seed != nil {
		file.Mode = SecretMode
	}
	return append(files, file), err
}

// PublicFiles returns an isrgrade.yaml, and the cases and the dialect file that it refers to. The assignment must come
// from [Assignment.WithoutHidden].
func (a Assignment) PublicFiles() ([]File, error) {
	cfg, files, err := a.copyFiles()
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, stage := range a.settings.Suite.Stages() {
		ids = append(ids, stage.ID)
	}
	text, err := cfg.PublicText(ids)
	files = append(files, plainFile(config.PublicName, text))
	for i := range files {
		files[i].owner = settingsOwner
	}
	return files, err
}

// copyFiles returns copies of the cases and the dialect file, and a configuration that refers to these copies.
func (a Assignment) copyFiles() (config.Config, []File, error) {
	cfg := a.config
	var files []File
	for key, path := range cfg.CaseFolders() {
		copies, err := traceFiles(*path, key.Folder)
		if err != nil {
			return cfg, nil, err
		}
		for _, file := range copies {
			if !key.Has(config.Public) {
				file.Mode = SecretMode
			}
			files = append(files, file)
		}
		*path = key.Folder
	}
	dialectName, dialectFiles := dialectExport(a.Track().Model)
	if len(dialectFiles) > 0 {
		cfg.Dialect = dialectName
	}
	return cfg, append(files, dialectFiles...), nil
}

// traceFiles reads the cases in dir, a folder or a single file, and names them as files of exportDir.
// Other files of the folder, such as the author's notes, are left out.
func traceFiles(dir, exportDir string) ([]File, error) {
	folder, root := os.DirFS(dir), "."
	if osfile.IsFile(dir) {
		folder, root = os.DirFS(filepath.Dir(dir)), filepath.Base(dir)
	}
	var files []File
	err := fs.WalkDir(folder, root, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !cases.IsCaseFile(name, entry) || cases.HasLinkedInput(folder, name) || name != root && cases.OriginalOf(folder, name) != "" {
			return err
		}
		text, err := inputfile.ReadFS(folder, name, cases.MaxFileSize)
		files = append(files, plainFile(exportDir+"/"+name, text))
		return err
	})
	if err != nil {
		return nil, usage.Errorf("%s: cannot read the cases: %w", textfmt.Visible(dir), err)
	}
	return files, nil
}

// dialectExport returns the value that --dialect must have inside an export to select the dialect
// of model. For a dialect that is not built in, it also returns the file
// that defines it.
func dialectExport(model *reference.Model) (value string, files []File) {
	if model.Dialect == nil || model.Dialect.File() == "" {
		return model.DialectName(), nil
	}
	return exportedDialect, []File{plainFile(exportedDialect, []byte(model.Dialect.File()))}
}
