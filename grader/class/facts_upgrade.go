package class

import (
	"cmp"
	"slices"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/report"
)

// overrideBasis is what releases 1.2.0 and 1.3.0 stored of the facts that an override was written for.
type overrideBasis struct {
	Content string `json:"content"`            // the digest of the submission at that time
	Changed bool   `json:"changed,omitempty"`  // the submission has another digest now
	Score   string `json:"measured,omitempty"` // as [scoreText] writes it; "" if unknown
	Absent  bool   `json:"absent,omitempty"`   // the student had no submission
}

// upgradeFacts computes the facts of a folder that has no file of facts, from the run that m describes.
func upgradeFacts(m manifest, results *journal.Journal) (map[string]report.Facts, map[string]decision, error) {
	last := &session{
		plan: Plan{Entries: fromStored(m.Entries), Overrides: m.Overrides}, journal: results,
		key: m.Key, firstReleaseSuite: m.FirstSuite, keys: map[string]journal.Key{},
	}
	for _, entry := range last.plan.Entries {
		at, found := results.ByID[entry.ID]
		if !found || slices.Contains(m.Ungraded, entry.ID) {
			continue
		}
		key, _, err := results.Read(at)
		if err != nil {
			return nil, nil, err
		}
		last.entries, last.keys[entry.ID] = append(last.entries, entry), key
	}
	next, err := last.nextFacts(m)
	for id, decided := range next.Decisions {
		switch basis := m.Bases[id]; {
		case basis.Absent:
			decided.Facts.Files, decided.Facts.Score = "", ""
		case basis.Changed || decided.Facts.Files == "":
			decided.Facts.Files, decided.Facts.Score = basis.Content, cmp.Or(basis.Score, decided.Facts.Score)
		default:
			decided.Facts.Score = cmp.Or(basis.Score, decided.Facts.Score)
		}
		next.Decisions[id] = decided
	}
	return next.Shown, next.Decisions, err
}
