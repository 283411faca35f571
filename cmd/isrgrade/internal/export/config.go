package export

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
	"isrgrade/runner"
)

// The names of the files and folders inside an export.
const (
	exportedConfig  = "grading.yaml"
	exportedDialect = "isrgrade-dialect.yaml"
	exportedCases   = "cases"
	exportedHidden  = "hidden"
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
	cfg.AllowRead, cfg.Locate, cfg.Site = nil, false, "" // paths of this machine, and settings of batch
	caseFiles, err := traceFiles(cfg.Suites.Cases, exportedCases)
	if err != nil {
		return nil, err
	}
	hiddenFiles, err := traceFiles(cfg.Suites.Hidden.Dir, exportedHidden)
	if err != nil {
		return nil, err
	}
	dialectName, dialectFiles := dialectExport(settings.Suite.Model())

	// Make the configuration refer to the copies.
	if len(caseFiles) > 0 {
		cfg.Suites.Cases = exportedCases
	}
	if len(hiddenFiles) > 0 {
		cfg.Suites.Hidden.Dir = exportedHidden
	}
	if len(dialectFiles) > 0 {
		cfg.Dialect = dialectName
	}
	var text bytes.Buffer
	if err := cfg.Print(&text); err != nil {
		return nil, err
	}
	return append(slices.Concat(caseFiles, hiddenFiles, dialectFiles), plainFile(exportedConfig, text.Bytes())), nil
}

// traceFiles reads the cases in dir, a folder or a single file, and names them as files of exportDir.
// It returns nil if dir is "".
func traceFiles(dir, exportDir string) ([]File, error) {
	if dir == "" {
		return nil, nil
	}
	var files []File
	err := filepath.WalkDir(dir, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path != dir && strings.HasPrefix(entry.Name(), ".") { // dot files are not cases
			return err
		}
		relative, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		if path == dir {
			relative = entry.Name()
		} else if cases.OriginalOf(os.DirFS(dir), filepath.ToSlash(relative)) != "" {
			return nil
		}
		text, err := inputfile.Read(path, cases.MaxFileSize)
		files = append(files, plainFile(exportDir+"/"+filepath.ToSlash(relative), text))
		return err
	})
	if err != nil {
		return nil, usage.Errorf("%s: cannot read the cases: %w", report.Visible(dir), err)
	}
	return files, nil
}

// dialectExport returns the value that --dialect must have inside an export to select the dialect
// (format of input and output) of model. For a dialect that is not built in, it also returns the file
// that defines it.
func dialectExport(model *reference.Model) (value string, files []File) {
	if model.Dialect == nil || model.Dialect.File() == "" {
		return model.DialectName(), nil
	}
	return exportedDialect, []File{plainFile(exportedDialect, []byte(model.Dialect.File()))}
}
