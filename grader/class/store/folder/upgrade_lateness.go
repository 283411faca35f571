package folder

import (
	"encoding/json"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
)

// Releases up to 3.0.0 stored lateness as a sentence, which [late.Lateness] converts as it is decoded. They kept the
// sentence about work with an unknown due date in another place.

// upgradePossibleLateness adds the roster's list "may_be_late" in the text of run.json to the submissions.
func (m storedRun) upgradePossibleLateness(text []byte) {
	var old struct {
		Roster struct {
			MayBeLate []students.Person `json:"may_be_late"`
		}
	}
	_ = json.Unmarshal(text, &old) // The caller has decoded the same text.
	for _, person := range old.Roster.MayBeLate {
		if at := students.Index(m.Submissions, person.ID); at >= 0 && !m.Submissions[at].Late.IsKnown {
			m.Submissions[at].Late = late.FromOldRelease(person.Note).AtMost()
		}
	}
}

// storedStatus is what a grade sheet has said about a submission, with the fields of all releases.
type storedStatus struct {
	decision.Status
	MayBeLate string `json:"may_be_late"`
}

func upgradeStatuses(stored map[string]storedStatus) map[string]decision.Status {
	if stored == nil {
		return nil
	}
	all := map[string]decision.Status{}
	for id, status := range stored {
		if !status.Late.IsKnown {
			status.Late = late.FromOldRelease(status.MayBeLate).AtMost()
		}
		all[id] = status.Status
	}
	return all
}
