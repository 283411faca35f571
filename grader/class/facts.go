package class

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/report"
)

// An override is a decision about the facts that the instructor could see. The output folder therefore
// stores the facts that its reports last showed, and each override with the facts that it was written for.

// factStore is the content of the file of facts. Its maps are indexed by student id. An interrupted run shows
// nothing, and so leaves it unchanged.
type factStore struct {
	Shown     map[string]report.Facts  `json:"shown"` // nil if the folder is of a release up to 1.3.0
	Decisions map[string]decision      `json:"decisions,omitempty"`
	Sheet     map[string]report.Status `json:"sheet,omitempty"` // what "grades fill" showed
}

// decision is an override with the facts that it was written for.
type decision struct {
	Override Override     `json:"override"`
	Facts    report.Facts `json:"facts"`
}

func factsPath(out string) string { return filepath.Join(out, stateFolder, "facts.json") }

func (f factStore) write(out string) error { return statefile.WriteJSON(factsPath(out), f) }

func readFactsFile(out string) (factStore, error) {
	var store factStore
	if err := statefile.ReadJSON(factsPath(out), &store); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return store, fmt.Errorf("read %s: %w; restore the file, or remove it and check every override", factsPath(out), err)
	}
	return store, nil
}

// readFacts reads the facts of the output folder whose last run m describes.
func readFacts(out string, m manifest, results *journal.Journal) (factStore, error) {
	store, err := readFactsFile(out)
	if err != nil || store.Shown != nil {
		return store, err
	}
	store.Shown, store.Decisions, err = upgradeFacts(m, results)
	return store, err
}

// currentFacts returns the facts of each student in the run that m describes. Submissions without a current
// result have none.
func (s *session) currentFacts(m manifest) (map[string]report.Facts, error) {
	all := map[string]report.Facts{}
	index := m.index(s.idsOnNewCases())
	for _, entry := range s.entries {
		if !s.hasResult(entry.ID) {
			continue
		}
		measured, err := s.measuredResult(entry)
		if err != nil {
			return nil, err
		}
		index.Summaries = append(index.Summaries, report.Summarize(s.overrideOf(entry).apply(measured)))
		all[entry.ID] = report.Facts{}
		if !entry.isAbsent() {
			isDraft := m.Roster != nil && slices.ContainsFunc(m.Roster.Drafts, func(p grader.Person) bool { return p.ID == entry.ID })
			all[entry.ID] = report.Facts{
				Files: s.keys[entry.ID].Content, Score: scoreText(measured), Members: memberNames(entry),
				Status: report.Status{Late: measured.Late, Draft: isDraft},
			}
		}
	}
	for id := range m.Overrides {
		if indexOfID(s.plan.Entries, id) < 0 {
			all[id] = report.Facts{}
		}
	}
	for id, keys := range report.EntryKeys(index) {
		facts := all[id]
		facts.Entries = keys
		all[id] = facts
	}
	return all, nil
}

// memberNames returns the names of a group's members, in an order that does not depend on the roster's.
func memberNames(entry Entry) string {
	return joinNames(slices.SortedFunc(slices.Values(entry.Members), func(a, b Member) int { return cmp.Compare(a.Name, b.Name) }))
}

// scoreText returns the score of a stored result as text. A judge error has none.
func scoreText(result grader.Result) string {
	if result.Verdict == grader.JudgeError {
		return string(grader.JudgeError)
	}
	return result.Score.String()
}

// nextFacts returns what to store once the reports of the run that m describes are written.
func (s *session) nextFacts(m manifest) (factStore, error) {
	current, err := s.currentFacts(m)
	if err != nil {
		return factStore{}, err
	}
	next := factStore{Shown: current, Decisions: map[string]decision{}, Sheet: map[string]report.Status{}}
	for id, status := range s.facts.Sheet {
		if now, found := current[id]; !found || now.Status == s.facts.Shown[id].Status { // otherwise this run is newer than the sheet
			next.Sheet[id] = status
		}
	}
	for id, override := range m.Overrides {
		if now, found := current[id]; found {
			next.Decisions[id] = s.decide(id, override, now)
		} else if old, found := s.facts.Decisions[id]; found {
			next.Decisions[id] = old
		}
	}
	for _, id := range m.Ungraded {
		next.Shown[id] = s.facts.Shown[id]
	}
	return next, nil
}

// decide returns an override with the facts that it was written for. Those of a new or edited override are the
// facts of the last run.
func (s *session) decide(id string, override Override, now report.Facts) decision {
	lastID := s.previous.formerID(id, s.plan.Entries)
	old, found := s.facts.Decisions[lastID]
	if found && old.Override.equal(override) {
		old.Facts = old.Facts.Learn(now.Status)
		return old
	}
	if len(s.facts.Shown) == 0 { // there is no last run
		return s.firstDecision(id, override, now)
	}
	seen := s.facts.Shown[lastID]
	isNewDeduction := override.Deduct != nil && !equalPoints(override.Deduct, old.Override.Deduct)
	keepsChoice := override.Program != "" && override.Program == old.Override.Program // it was made among other files
	switch {
	case isNewDeduction && !keepsChoice && seen.Files != now.Files && now.Files != "":
		// The deduction is for work that was about to be graded, whose entries nobody has seen.
		seen, seen.Entries = now, nil
	case override.Program != old.Override.Program && seen.Files == now.Files:
		// The instructor asked for the result of another program.
		seen.Score, seen.Late = now.Score, now.Late
		seen.Entries = slices.DeleteFunc(slices.Clone(seen.Entries), func(key string) bool { return !slices.Contains(now.Entries, key) })
	}
	if status, found := s.facts.Sheet[lastID]; found {
		seen.InSheet = &status
	}
	return decision{override, seen.Learn(now.Status)}
}

// firstDecision is decide for a new output folder. The instructor can have seen its facts only in another folder:
// in a shard, or in one that is unknown. Only an override that judges the result shows that.
func (s *session) firstDecision(id string, override Override, now report.Facts) decision {
	if inShard, found := s.shardDecisions[id]; found && inShard.Override.equal(override) {
		return inShard
	}
	if override.Points == nil && !override.Reviewed {
		now.Entries = nil
	}
	return decision{override, now}
}

// renameFiles updates the stored facts if a submission's files are the same but now have another digest. The
// digest also depends on the release, and on the program that an override chooses.
func (s *session) renameFiles(entry Entry, content, digest string) error {
	shown := s.facts.Shown[entry.ID]
	old := shown.Files
	if old == "" || old == digest {
		return nil
	}
	last, err := s.lastResult(entry, content)
	if err != nil {
		return err
	}
	if (last == nil || !last.sameContent || last.key.Content != old) && !s.differsOnlyInChoice(entry, old) {
		return nil
	}
	shown.Files = digest
	s.facts.Shown[entry.ID] = shown
	if decided, found := s.facts.Decisions[entry.ID]; found && decided.Facts.Files == old {
		decided.Facts.Files = digest
		s.facts.Decisions[entry.ID] = decided
	}
	return nil
}

// differsOnlyInChoice reports whether a submission has the given digest with the last run's choice of program.
func (s *session) differsOnlyInChoice(entry Entry, digest string) bool {
	at := s.previous.entryIndex(entry.ID)
	if at < 0 || s.previous.Entries[at].Choice == entry.Choice {
		return false
	}
	if s.shardDecisions != nil { // a merge has no files, but the shard has compared them
		return s.shardDecisions[entry.ID].Facts.Files == s.keys[entry.ID].Content
	}
	entry.Choice = s.previous.Entries[at].Choice
	before, err := entry.digest()
	return err == nil && before == digest
}
