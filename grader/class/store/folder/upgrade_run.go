package folder

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// storedRun is the content of run.json, with the fields that only earlier releases wrote.
type storedRun struct {
	manifest.Manifest
	// FirstSuite is the digest of the run's cases, computed as the first release did. Releases up to 1.13.0 stored it,
	// to recognize that release's results.
	FirstSuite string `json:"first_suite,omitempty"`
	// Overrides holds the run's overrides by student id, and MergedOverrides those of the folders of the last merge.
	// Releases before 3.0.0 stored them.
	Overrides       map[string]decision.Override `json:"overrides,omitempty"`
	MergedOverrides map[string]decision.Override `json:"merged_overrides,omitempty"`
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
	m.Programs = m.chosenPrograms()
	if schemaNumber > lastOldSchema {
		return m
	}
	// Those releases stored the flag --show like the key. Without a settings file, it can only have been the flag.
	if m.Config.Path == "" {
		m.PersistentShow = result.ShowHint
	}
	m.Manifest = m.Persistent()
	if m.UnreadConfig != "" {
		m.Config = manifest.ConfigFile{}
		m.UnreadConfig = ""
	}
	return m
}

// upgradeFacts fills in the facts of a store that was read from a folder of release 1.3.0 or earlier, which had no
// facts.json. The argument last holds the facts that the caller has computed from the run's results.
func (m storedRun) upgradeFacts(store, last decision.Store) decision.Store {
	store.Shown = last.Shown
	for _, id := range slices.Sorted(maps.Keys(m.Overrides)) {
		facts := last.Shown[id]
		if override := m.Overrides[id]; override.Points == nil && !override.Reviewed {
			facts.Entries = nil // Nothing shows that the instructor has seen them.
		}
		switch basis := m.Bases[id]; {
		case basis.Absent:
			facts.Files, facts.Score = "", ""
		case basis.Changed || facts.Files == "":
			facts.Files, facts.Score = basis.Content, cmp.Or(basis.Score, facts.Score)
		default:
			facts.Score = cmp.Or(basis.Score, facts.Score)
		}
		store.Add(decision.Record{Kind: decision.CommandFacts, Student: students.Student{ID: id}, Facts: facts})
	}
	return store
}
