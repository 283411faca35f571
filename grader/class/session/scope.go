package session

import (
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
)

// Scope says which class and which output folder a session is about.
type Scope struct {
	Out         string               // the output folder
	Folder      string               // the folder that holds the submissions
	Submissions []collect.Submission // all submissions of the class, including those of other shards
	Roster      *collect.Roster      // it is stored in the output folder; nil for none
	Gaps        *students.RosterGaps // where the roster and the submissions disagree; nil without a roster
	Mirror      *mirror.Index        // see [collect.Listing.Mirror]
	Shard       manifest.Shard       // the part of the class that this machine grades
	Only        []string             // the submissions to grade, by id or unique name; empty means all

	Track        string            // the id of the exercise
	Tracks       report.Tracks     // for drawing traces on the pages
	Total        result.Total      // the assignment's points
	Late         *late.Rule        // nil if lateness costs nothing
	Grading      submission.Grader // empty unless the session grades
	SettingsKept bool              // the stored settings apply, because the user gave none
	Feedback     pages.Platform    // the platform for which the feedback archive is written; "" for none

	Unavailable []string // the ids of the kept submissions that Moodle does not give to this run; see unselected.go
}
