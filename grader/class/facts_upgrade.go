package class

import (
	"cmp"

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
	last, err := storedSession(m, results)
	if err != nil {
		return nil, nil, err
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
		decided.Inherited = false // the first run is unknown
		next.Decisions[id] = decided
	}
	return next.Shown, next.Decisions, err
}
