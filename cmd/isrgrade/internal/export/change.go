package export

import (
	"archive/zip"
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
	return writeZip(d.Inputs, d.Path, written, kept)
}

func changeFolder(inputs outfile.Inputs, dir string, written []File, removed []string) error {
	var files []outfile.File
	for _, file := range written {
		if file.IsSecret() {
			file.Mode = secretModeAt(filepath.Join(dir, file.Name))
		}
		files = append(files, outfile.File{Name: file.Name, Data: file.Data, Mode: file.Mode})
	}
	if slices.ContainsFunc(written, File.IsSecret) {
		if err := osfile.MakePrivateFolder(dir); err != nil {
			return usage.Errorf("%s: cannot make the folder: %w", dir, err)
		}
	}
	return inputs.ChangeFolder(dir, files, removed)
}
