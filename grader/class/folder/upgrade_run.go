package folder

import (
	"cmp"

	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
)

// storedRun is the content of run.json, with the fields that only earlier releases wrote.
type storedRun struct {
	manifest.Manifest
	// FirstSuite is the digest of the run's cases, computed as the first release did. Releases up to 1.13.0 stored it,
	// to recognize that release's results.
	FirstSuite string `json:"first_suite,omitempty"`
	// Bases holds, by student id, what each override was written for. Releases 1.2.0 and 1.3.0 stored it.
	Bases map[string]overrideBasis `json:"override_bases,omitempty"`
	// UnreadConfig is the warning of releases up to 1.18.0 that the run did without the settings file.
	UnreadConfig string `json:"unread_config,omitempty"`
}

// An overrideBasis describes a submission at the time when its override was written.
type overrideBasis struct {
	Content string `json:"content"`            // the digest of the submission at that time
	Changed bool   `json:"changed,omitempty"`  // whether the submission has changed since then
	Score   string `json:"measured,omitempty"` // the measured score at that time; "" if unknown
	Absent  bool   `json:"absent,omitempty"`   // whether the student had no submission then
}

// upgradeRun converts a run that was stored with the given number in its schema.
func upgradeRun(m storedRun, schemaNumber int) storedRun {
	const lastOldSchema = 13 // that of release 1.18.0
	// In releases up to 1.4.0, a student without a submission could have the same id as someone else's submission.
	m.Roster = students.WithDistinctIDs(m.Roster, m.Submissions)
	if schemaNumber > lastOldSchema {
		return m
	}
	// Those releases stored the flag --show like the key. Without a settings file, it can only have been the flag.
	if m.Config.Path == "" {
		m.LastingShow = result.ShowHint
	}
	m.Manifest = m.Lasting()
	if m.UnreadConfig != "" {
		m.Config = manifest.ConfigFile{}
		m.UnreadConfig = ""
	}
	return m
}

// upgradeFacts fills in the facts and overrides of a store that was read from a folder of release 1.3.0 or earlier,
// which had no facts.json. The argument last holds the facts that the caller has computed from the run's results.
func (m storedRun) upgradeFacts(store, last decision.Store) decision.Store {
	all := map[string]storedOverride{}
	for id, w := range last.Overrides {
		switch basis := m.Bases[id]; {
		case basis.Absent:
			w.Facts.Files, w.Facts.Score = "", ""
		case basis.Changed || w.Facts.Files == "":
			w.Facts.Files, w.Facts.Score = basis.Content, cmp.Or(basis.Score, w.Facts.Score)
		default:
			w.Facts.Score = cmp.Or(basis.Score, w.Facts.Score)
		}
		// These releases did not record which overrides the folder's first run had.
		all[id] = storedOverride{Adjustment: w.Adjustment, Facts: w.Facts}
	}
	store.Shown = last.Shown
	addOverrides(&store, all)
	return store
}
