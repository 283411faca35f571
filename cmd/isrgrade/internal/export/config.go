package export

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
	"isrgrade/runner"
)

// The names of the configuration file and of the folders of cases inside an export.
const (
	exportedConfig = "grading.yaml"
	exportedCases  = "cases"
	exportedHidden = "hidden"
)

// ConfigFiles returns the configuration as grading.yaml, together with the cases and the dialect file that
// it refers to. Any warnings go to the writer notes.
func ConfigFiles(ctx context.Context, cfg config.Config, notes io.Writer) ([]File, error) {
	settings, err := cfg.Settings(ctx) // report errors now, not on the platform
	if err != nil {
		return nil, err
	}
	if settings.Confine >= runner.LevelRestricted {
		fmt.Fprintf(notes, "note: the configuration requires the confinement level %s. If the platform does not allow it, nothing is graded; set confine: auto to use the strongest level available.\n", settings.Confine)
	}
	for _, note := range settings.Notes {
		fmt.Fprintf(notes, "note: %s\n", report.Visible(note))
	}
	if len(cfg.Overrides) > 0 {
		fmt.Fprintln(notes, "note: the overrides are left out of the export; only batch applies them.")
	}
	cfg = cfg.WithoutClass()
	var files []File
	for _, folder := range []struct {
		from *string
		to   string
	}{{&cfg.Suites.Cases, exportedCases}, {&cfg.Suites.Hidden.Dir, exportedHidden}} {
		found, err := traceFiles(*folder.from, folder.to)
		if err != nil {
			return nil, err
		}
		if files = append(files, found...); len(found) > 0 {
			*folder.from = folder.to
		}
	}
	if value, file := dialectExport(settings.Suite.Model()); file != nil {
		cfg.Dialect, files = value, append(files, file...)
	}
	var text bytes.Buffer
	if err := cfg.Print(&text); err != nil {
		return nil, err
	}
	return append(files, File{Name: exportedConfig, Data: text.Bytes(), Mode: 0o644}), nil
}

// traceFiles reads a folder of cases and returns them as files of the export. The argument from is the
// folder on disk, and the argument to is the folder's name inside the export.
func traceFiles(from, to string) ([]File, error) {
	if from == "" {
		return nil, nil
	}
	var files []File
	err := filepath.WalkDir(from, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path != from && strings.HasPrefix(entry.Name(), ".") { // dot files are not cases
			return err
		}
		relative, err := filepath.Rel(from, path)
		if err != nil {
			return err
		}
		text, err := inputfile.Read(path, cases.MaxFileSize)
		files = append(files, File{Name: to + "/" + filepath.ToSlash(relative), Data: text, Mode: 0o644})
		return err
	})
	if err != nil {
		return nil, usage.Errorf("%s: cannot read the cases: %w", report.Visible(from), err)
	}
	return files, nil
}

const exportedDialect = "isrgrade-dialect.yaml"

// dialectExport returns the value that --dialect must have inside an export to select the dialect
// (format of input and output) of model. For a dialect that is not built in, it also returns the file
// that defines it.
func dialectExport(model *reference.Model) (value string, files []File) {
	if model.Dialect == nil || model.Dialect.File() == "" {
		return model.DialectName(), nil
	}
	return exportedDialect, []File{{exportedDialect, []byte(model.Dialect.File()), 0o644}}
}
