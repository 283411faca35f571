package export

import (
	"archive/zip"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
)

// changeZip writes the zip file again, with some files written or removed, and all others as they were.
func (d Destination) changeZip(written []File, removed []string) error {
	var kept []*zip.File
	if archive, ok := d.files.(*zip.Reader); ok {
		kept = slices.DeleteFunc(slices.Clone(archive.File), func(entry *zip.File) bool {
			name := path.Clean(strings.ReplaceAll(entry.Name, `\`, "/")) // some tools write backslashes, or begin with "./"
			return slices.Contains(removed, name) || slices.ContainsFunc(written, func(file File) bool { return file.Name == name })
		})
	}
	data, err := zipFiles(written, kept)
	if err != nil {
		return fmt.Errorf("write the export: %w", err)
	}
	archive := plainFile(d.Path, data)
	if slices.ContainsFunc(written, File.IsSecret) {
		archive.Mode = secretModeAt(d.Path)
	}
	return d.Inputs.Replace(d.Path, archive.Data, archive.Mode)
}

// change writes and removes files of the folder or zip file, either all or none.
func (d Destination) change(written []File, removed []string) error {
	if err := d.makeFolder(slices.ContainsFunc(written, File.IsSecret)); err != nil {
		return err
	}
	if isZip(d.Path) {
		return d.changeZip(written, removed)
	}
	var files []outfile.File
	for _, file := range written {
		if file.IsSecret() {
			file.Mode = secretModeAt(filepath.Join(d.Path, file.Name))
		}
		files = append(files, outfile.File{Name: file.Name, Data: file.Data, Mode: file.Mode})
	}
	return d.Inputs.ChangeFolder(d.Path, files, removed)
}

// makeFolder makes the folder of a zip file, or the private folder of an export with secrets.
func (d Destination) makeFolder(isSecret bool) (err error) {
	folder := d.Path
	switch {
	case isZip(d.Path):
		folder = filepath.Dir(d.Path)
		err = os.MkdirAll(folder, 0o755)
	case isSecret:
		err = osfile.MakePrivateFolder(folder)
	}
	if err != nil {
		return usage.Errorf("%s: cannot make the folder: %w", folder, err)
	}
	return nil
}
