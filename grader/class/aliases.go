package class

import (
	"isrgrade/cases"
	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/pages"
	"isrgrade/grader/internal/admin/students"
)

// These types are declared in the internal package that does their job, which documents them.
type (
	Override       = decision.Override
	Overrides      = decision.Overrides
	BusyError      = folder.BusyError
	CaseSet        = folder.CaseSet
	NewerError     = folder.NewerError
	OutputError    = folder.OutputError
	ConfigFile     = manifest.ConfigFile
	Shard          = manifest.Shard
	Stated         = manifest.Stated
	FeedbackError  = pages.FeedbackError
	MistakeCount   = pages.MistakeCount
	Platform       = pages.Platform
	Summary        = pages.Summary
	Member         = students.Member
	UnknownIDError = students.UnknownIDError
)

// The reports in an output folder.
const (
	JSONFile     = pages.JSONFile
	CSVFile      = pages.CSVFile
	JUnitFile    = pages.JUnitFile
	IndexFile    = pages.IndexFile
	PageFolder   = pages.PageFolder
	FeedbackFile = pages.FeedbackFile
)

// The platforms that take feedback.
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
