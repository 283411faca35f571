package intake

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/goccy/go-yaml"
)

// gradescopeMetadata is the file in a Gradescope export that lists the submitters of each
// folder.
const gradescopeMetadata = "submission_metadata.yml"

// gradescopeSubmission is the part of the metadata that is used. Its keys start with a colon.
type gradescopeSubmission struct {
	Submitters []gradescopeSubmitter `yaml:":submitters"`
}

type gradescopeSubmitter struct {
	Name  string `yaml:":name"`
	SID   string `yaml:":sid"`
	Email string `yaml:":email"`
}

var gradescopeFolder = regexp.MustCompile(`^submission_\d+$`)

// inGradescopeFolders reports whether every item but the metadata is named like a Gradescope
// folder. Otherwise a student could submit a file with the metadata's name and reassign the
// other submissions.
func inGradescopeFolders(items []item) bool {
	return !slices.ContainsFunc(items, func(one item) bool {
		return one.name != gradescopeMetadata && !(one.folder && gradescopeFolder.MatchString(one.name))
	})
}

func gradescopeExport(folder string, items []item) (reading, error) {
	if !inGradescopeFolders(items) {
		return reading{}, nil
	}
	file := filepath.Join(folder, gradescopeMetadata)
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return reading{}, nil
	}
	if err != nil {
		return reading{}, fmt.Errorf("read Gradescope's metadata: %w", err)
	}
	var metadata map[string]gradescopeSubmission
	if err := yaml.Unmarshal(text, &metadata); err != nil {
		return reading{}, fmt.Errorf("%s is not as Gradescope writes it; export the submissions again: %w", file, err)
	}
	var entries []Submission
	for _, one := range items {
		if one.name == gradescopeMetadata {
			continue
		}
		entries = append(entries, gradescopeEntry(folder, one, metadata[one.name]))
	}
	return reading{entries: entries, found: true}, nil
}

// gradescopeEntry returns the submission for one folder of the export. For a single student, its id is
// the student id (SID), because grade sheets use that too. A group has no SID, so its id is the
// folder's name.
func gradescopeEntry(folder string, one item, metadata gradescopeSubmission) Submission {
	entry := newEntry(folder, one.name, one.name)
	entry.ID = one.stem()
	if len(metadata.Submitters) == 1 {
		only := metadata.Submitters[0]
		entry.ID, entry.Name, entry.Email = cmp.Or(only.SID, entry.ID), only.Name, only.Email
		return entry
	}
	for _, submitter := range metadata.Submitters {
		entry.Members = append(entry.Members, Member{submitter.SID, submitter.Name, submitter.Email})
	}
	return entry
}
