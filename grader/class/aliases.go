package class

import (
	"isrgrade/cases"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/folder"
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/pages"
	"isrgrade/grader/class/students"
)

type (
	// Override is the instructor's manual correction to the grade of one submission.
	Override = decision.Override
	// Overrides holds overrides by the id of their submission.
	Overrides = decision.Overrides
	// BusyError reports that another run is using the journal, the file in which an output folder records its results.
	BusyError = folder.BusyError
	// CaseSet holds cases that were loaded or generated together.
	CaseSet = folder.CaseSet
	// NewerError reports that an output folder was written by a newer release. This release refuses to open the folder,
	// because it might erase data that it does not know.
	NewerError = folder.NewerError
	// OutputError reports that an output folder cannot be made or written to.
	OutputError = folder.OutputError
	// ConfigFile identifies a configuration file as a run read it.
	ConfigFile = manifest.ConfigFile
	// OtherClassError reports that an output folder holds the gradebook of another class, which this run would overwrite.
	OtherClassError = manifest.OtherClassError
	// OtherTrackError reports that an output folder holds the results of another exercise.
	OtherTrackError = manifest.OtherTrackError
	// ShardError reports that an output folder belongs to another shard.
	ShardError = manifest.ShardError
	// Shard is one of Count parts into which a class is split, so that several machines can grade it.
	Shard = manifest.Shard
	// Stated lists the value of each setting of a run, and which settings the user gave explicitly. The reports use it to warn
	// of settings that changed only because the user forgot a flag.
	Stated = manifest.Stated
	// MergeError reports why output folders cannot be merged.
	MergeError = merge.MergeError
	// FeedbackError reports that no feedback can be written for a platform.
	FeedbackError = pages.FeedbackError
	// MistakeCount counts the submissions in which the diagnosis named a mistake, separately for its two levels of confidence,
	// "certain" and "likely".
	MistakeCount = pages.MistakeCount
	// Platform is a learning platform that takes feedback files in a zip archive.
	Platform = pages.Platform
	// Summary holds the statistics of a class.
	Summary = pages.Summary
	// Member is one student of a group.
	Member = students.Member
	// RosterError describes a mistake in a roster and how to correct it.
	RosterError = students.RosterError
	// UnknownIDError reports that a name matches no student, or several.
	UnknownIDError = students.UnknownIDError
)

// These are the names of the report files in an output folder, and of the subfolder with the students' pages.
const (
	JSONFile     = folder.JSONFile
	CSVFile      = folder.CSVFile
	JUnitFile    = folder.JUnitFile
	IndexFile    = folder.IndexFile
	PageFolder   = folder.PageFolder
	FeedbackFile = folder.FeedbackFile
)

// These are the learning platforms for which a run can write FeedbackFile, a zip archive of feedback to upload.
const (
	Moodle = pages.Moodle
	Canvas = pages.Canvas
)

// ParseShard parses a shard written as index/count, such as "2/8".
func ParseShard(text string) (Shard, error) { return manifest.ParseShard(text) }

// StoredCases returns the cases that an earlier run stored in an output folder under the given Origin of a [CaseSet], or
// nil. Reusing them keeps grades stable even if a new release would generate different cases.
func StoredCases(out, origin string, track *cases.Track) ([]cases.Case, error) {
	return folder.Folder(out).Cases(origin, track)
}
