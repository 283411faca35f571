package decision

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

// This file describes work that may have to count in place of a student's graded files.

// Work is a submission that a command has seen, but that no run has graded.
type Work struct {
	Author students.Student `json:"author"`
	Digest string           `json:"digest"` // of the files
	Folder string           `json:"folder"` // the absolute path of the folder or archive that has it
	// Out is where the output folder was when Folder was stored. It shows whether both have been moved since.
	Out string `json:"out,omitempty"`
	// IDs are the students of the class who may be its authors, as far as that is known without a sheet.
	IDs []string `json:"ids,omitempty"`
	// IsWithClass is set if Folder also has the rest of the class, so that batch can grade it as it is.
	IsWithClass bool `json:"with_class,omitempty"`
	// IsOtherExercise is set if batch has refused it as the work of another exercise or assignment. It then holds
	// nobody.
	IsOtherExercise bool `json:"other_exercise,omitempty"`
	// IsPassedOver is set once a later batch has graded the class without it. It then concerns only the students whom
	// it names. Otherwise one batch on a wrong folder would prevent all zeros for good.
	IsPassedOver bool `json:"passed_over,omitempty"`
}

// Entry returns the entry that the work raises for the student with the given id.
func (w Work) Entry(id string) Entry {
	entry := Entry{Kind: KindUngraded, ID: id, Detail: w.Digest}
	if w.IsWithClass {
		entry.Folder = w.Folder
	}
	return entry.Saying(w.Message())
}

// Message says where the work is, and what to do about it.
func (w Work) Message() Message {
	problem := fmt.Sprintf("%q in %s is not graded yet", w.Author.Program, filepath.Base(w.Folder))
	if w.IsWithClass {
		return Message{Problem: problem, Advice: "run batch"}
	}
	return Message{Problem: problem, Advice: "put it with the other submissions and run batch, or remove it"}
}

// OneOfSeveral returns the entry for one of a student's submissions, given the ids of all.
func OneOfSeveral(id string, all []string) Entry {
	entry := Entry{Kind: KindSeveral, ID: id, Detail: strings.Join(all, ", "), Submissions: all}
	return entry.Saying(Message{Problem: "several submissions: " + entry.Detail})
}

// NamedBy returns the entry for a possible author of an unmatched submission.
func NamedBy(id, unmatched string) Entry {
	entry := Entry{Kind: KindNamed, ID: id, Detail: unmatched, Submissions: []string{unmatched}}
	return entry.Saying(Message{Problem: "the unmatched submission " + unmatched + " may be theirs"})
}

// NotDownloaded returns the entry for a student of whom the platform has a version of the work that no download had.
// Unless the student has a score to accept, no decision settles it.
func NotDownloaded(version string, hasScore, hasFiles bool) Entry {
	entry := Entry{Kind: KindNotDownloaded, Detail: cmp.Or(version, "no date"), NotDismissible: !hasScore}
	problem := "the platform has a submission that was not graded"
	if hasFiles {
		problem = "the work on the platform has changed since it was graded"
	}
	return entry.Saying(Message{Problem: problem, Advice: uploaded.DownloadAgain})
}

// KindOf returns the kind of the entry with the given key.
func KindOf(key string) EntryKind {
	kind, _, _ := strings.Cut(key, KeyDetail)
	return EntryKind(kind)
}
