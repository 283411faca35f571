package export

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/gitignore"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// This file keeps the files that reveal hidden cases from other users and from Git.

// SecretMode marks a [File] that reveals hidden cases, and is its mode in a zip file. On disk, a team's folder opens it
// to the group.
const SecretMode fs.FileMode = 0o600

// IsSecret reports whether the file reveals hidden cases.
func (f File) IsSecret() bool { return f.Mode == SecretMode }

// secretModeAt returns the mode for a secret file at path. If it replaces a file, the group keeps its access.
func secretModeAt(path string) fs.FileMode {
	if info, err := os.Stat(path); err == nil {
		return SecretMode | info.Mode()&0o060
	}
	return osfile.PrivateFolderMode(filepath.Dir(path)) &^ 0o111
}

// IgnoreInGit adds a secret file or folder to the .gitignore beside it. It does so outside a Git repository too,
// because one may be made later. Inside one, it returns a note if it has changed the .gitignore.
func IgnoreInGit(secret string) ([]string, error) {
	return ignoreInGit(filepath.Dir(secret), []string{filepath.Base(secret)})
}

// ignoreSecretsInGit is like [IgnoreInGit], for an export that is about to be written, and for its temporary files,
// which a killed process leaves behind. It does nothing if none of the files is secret.
func (d Destination) ignoreSecretsInGit(files []File) ([]string, error) {
	if !slices.ContainsFunc(files, File.IsSecret) {
		return nil, nil
	}
	if err := d.makeFolder(true /* isSecret */); err != nil {
		return nil, err
	}
	var names []string
	for _, file := range files {
		if top, _, _ := strings.Cut(file.Name, "/"); file.IsSecret() {
			names = lists.AppendNew(names, top)
		}
	}
	if isZip(d.Path) {
		dir, ignored := filepath.Dir(d.Path), []string{filepath.Base(d.Path)}
		// An instructor without a settings file is told to unpack that of the autograder.
		if slices.Contains(names, exportedConfig) && !osfile.Exists(filepath.Join(dir, exportedConfig)) {
			ignored = append(ignored, exportedConfig)
		}
		return ignoreInGit(dir, ignored, gitignore.Pattern("."+ignored[0])+"[0-9]*")
	}
	// The record names the hidden cases, and the export's README.md has the user pack the folder into autograder.zip.
	names = append(names, RecordName, "autograder.zip")
	return ignoreInGit(d.Path, names, gitignore.Pattern(outfile.Scratch))
}

// ignoreInGit adds names to the .gitignore of dir, and the patterns for temporary files, which no message mentions.
func ignoreInGit(dir string, names []string, temporary ...string) ([]string, error) {
	var patterns []string
	for _, name := range names {
		patterns = append(patterns, gitignore.Pattern(name))
	}
	secrets := textfmt.Visible(strings.Join(names, ", "))
	list := textfmt.Visible(filepath.Join(dir, gitignore.Name))
	isChanged, err := gitignore.Add(dir, append(patterns, temporary...)...)
	inRepository := gitignore.InRepository(dir)
	if err != nil && inRepository {
		const format = "cannot add %s to %s: %w; make that a file that you can write, or work outside the repository"
		return nil, usage.Errorf(format, secrets, list, err)
	}
	if err != nil { // In a shared folder such as /tmp, the file may be another user's.
		const format = "cannot add %s to %s (%v), so keep that secret out of Git yourself."
		return []string{fmt.Sprintf(format, secrets, list, err)}, nil
	}
	if !isChanged || !inRepository {
		return nil, nil
	}
	return []string{fmt.Sprintf("added %s to %s, to keep secrets out of the Git repository.", secrets, list)}, nil
}
