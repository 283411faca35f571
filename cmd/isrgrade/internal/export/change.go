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
	if err := os.MkdirAll(filepath.Dir(d.Path), 0o755); err != nil {
		return usage.Errorf("%s: cannot make the folder: %w", filepath.Dir(d.Path), err)
	}
	return d.Inputs.Replace(d.Path, archive.Data, archive.Mode)
}

// change writes and removes files of the folder or zip file, either all or none.
func (d Destination) change(written []File, removed []string) error {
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
	if slices.ContainsFunc(written, File.IsSecret) {
		if err := osfile.MakePrivateFolder(d.Path); err != nil {
			return usage.Errorf("%s: cannot make the folder: %w", d.Path, err)
		}
	}
	return d.Inputs.ChangeFolder(d.Path, files, removed)
}
