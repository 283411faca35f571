package intake

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/goccy/go-yaml"

	"isrgrade/internal/yamlfile"
)

// gradescopeMetadata is the file in a Gradescope export that lists the submitters of each
// folder.
const gradescopeMetadata = "submission_metadata.yml"

// gradescopeRecord holds the fields that we use of one submission's entry in submission_metadata.yml. Gradescope's keys start
// with a colon.
type gradescopeRecord struct {
	Submitters []gradescopeSubmitter `yaml:":submitters"`
	CreatedAt  any                   `yaml:":created_at"` // of any type, so that a new format does not stop the grading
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
func inGradescopeFolders(items []dirItem) bool {
	return !slices.ContainsFunc(items, func(item dirItem) bool {
		return item.name != gradescopeMetadata && !(item.isDir && gradescopeFolder.MatchString(item.name))
	})
}

func readGradescope(folder string, items []dirItem) (layoutResult, error) {
	if !inGradescopeFolders(items) {
		return layoutResult{}, nil
	}
	file := filepath.Join(folder, gradescopeMetadata)
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return layoutResult{}, nil
	}
	if err != nil {
		return layoutResult{}, fmt.Errorf("read Gradescope's metadata: %w", err)
	}
	metadata, err := parseGradescope(text)
	if err != nil {
		return layoutResult{}, fmt.Errorf("%s is not as Gradescope writes it; export the submissions again: %w", file, err)
	}
	found := layoutResult{recognized: true}
	for _, item := range withoutFiles(items, gradescopeMetadata) {
		record, isListed := metadata[item.name]
		if !isListed {
			found.notes = append(found.notes, item.name+" is not in "+gradescopeMetadata+", so it has no name or SID")
		}
		found.submissions = append(found.submissions, gradescopeSubmission(folder, item, record))
	}
	return found, nil
}

// parseGradescope returns the entries of all YAML documents in the metadata, by the names of their folders.
func parseGradescope(text []byte) (map[string]gradescopeRecord, error) {
	all := map[string]gradescopeRecord{}
	decoder := yaml.NewDecoder(bytes.NewReader(yamlfile.WithoutEmptyDocuments(text)))
	for {
		var records map[string]gradescopeRecord
		if err := decoder.Decode(&records); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, err
		}
		maps.Copy(all, records)
	}
}

// gradescopeSubmission returns the submission for one folder of the export. For a single student, its id is
// the student id (SID), because grade sheets use that too. A group has no SID, so its id is the
// folder's name.
func gradescopeSubmission(folder string, item dirItem, metadata gradescopeRecord) Submission {
	submission := newSubmission(folder, item.stem(), item.name)
	submission.HandedIn, _ = time.Parse("2006-01-02 15:04:05 Z07:00", fmt.Sprint(metadata.CreatedAt))
	if len(metadata.Submitters) == 1 {
		submitter := metadata.Submitters[0]
		submission.ID, submission.Name, submission.Email = cmp.Or(submitter.SID, submission.ID), submitter.Name, submitter.Email
		return submission
	}
	for _, submitter := range metadata.Submitters {
		submission.Members = append(submission.Members, Member{submitter.SID, submitter.Name, submitter.Email})
	}
	return submission
}
