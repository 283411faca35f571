package class

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/report"
)

// A decision is about the facts that the instructor could see. The output folder therefore stores the facts that its
// reports last showed, and each decision with the facts that it was made for. [report.Decision.Evaluate] says what
// follows from them.

// factStore is the content of the file of facts. Its maps are indexed by student id. An interrupted run shows
// nothing, and so leaves it unchanged.
type factStore struct {
	Shown     map[string]report.Facts `json:"shown"`               // nil if the folder is of a release up to 1.3.0
	Decisions map[string]decision     `json:"decisions,omitempty"` // the overrides of the configuration file
	Removed   Overrides               `json:"removed,omitempty"`   // overrides that had changed a score, until that is settled
	Commands  map[string]command      `json:"commands,omitempty"`
	// MergedCommands are those that the shards had at the last merge into this folder.
	MergedCommands map[string]command `json:"merged_commands,omitempty"`

	// What "grades fill" showed: statuses, entries, and the students who are in no group.
	Sheet         map[string]report.Status `json:"sheet,omitempty"`
	SheetEntries  []report.Entry           `json:"sheet_entries,omitempty"`
	SheetStudents []storedEntry            `json:"sheet_students,omitempty"`
}

// decision is an override with the facts that it was written for.
type decision struct {
	Override  Override     `json:"override"`
	Facts     report.Facts `json:"facts"`
	Inherited bool         `json:"inherited,omitempty"` // the folder's first run already had it
}

// has reports whether a student has a decision, or had an override that is still listed.
func (f factStore) has(id string) bool {
	_, removed := f.Removed[id]
	_, overridden := f.Decisions[id]
	_, commanded := f.Commands[id]
	return removed || overridden || commanded
}

// students returns those whom a command or the last sheet names.
func (f factStore) students() []Entry {
	var all []Entry
	for _, id := range slices.Sorted(maps.Keys(f.Commands)) {
		all = append(all, f.Commands[id].Student.entry())
	}
	return append(all, fromStored(f.SheetStudents)...)
}

// withSheet adds what the last sheet showed to a student's facts.
func (f factStore) withSheet(id string, facts report.Facts) report.Facts {
	if status, found := f.Sheet[id]; found {
		facts.InSheet = &status
	}
	for _, entry := range f.SheetEntries {
		if entry.ID == id && !entry.Stays {
			facts.SheetEntries = appendNew(facts.SheetEntries, entry.Key(), string(entry.Kind)) // also without its detail
		}
	}
	return facts
}

func factsPath(out string) string { return filepath.Join(out, stateFolder, "facts.json") }

func (f factStore) write(out string) error { return statefile.WriteJSON(factsPath(out), f) }

func readFactsFile(out string) (factStore, error) {
	store := factStore{Removed: Overrides{}, Commands: map[string]command{}}
	if err := statefile.ReadJSON(factsPath(out), &store); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return store, fmt.Errorf("read %s: %w; restore the file, or remove it and lose every decision that is not an override", factsPath(out), err)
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
// result have only entries.
func (s *session) currentFacts(m manifest) (map[string]report.Facts, error) {
	all := map[string]report.Facts{}
	index := m.index(s.facts, s.idsOnNewCases())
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
	for id := range s.facts.joint(m.Overrides) {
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
	shown, err := s.currentFacts(m)
	if err != nil {
		return factStore{}, err
	}
	current := maps.Clone(shown)
	for _, id := range m.Ungraded {
		last := s.facts.Shown[id]
		last.Entries = appendNew(slices.Clone(last.Entries), current[id].Entries...)
		shown[id] = last
		delete(current, id)
	}
	next := s.facts
	next.Shown, next.Commands = shown, maps.Clone(s.facts.Commands)
	next.Decisions = s.overrideDecisions(m, current)
	next.Removed = s.removedOverrides(m, current)
	for id, c := range next.Commands {
		if now, found := current[id]; found {
			next.Commands[id] = c.afterRun(now, m.Overrides[id], m.Programs[id])
		}
	}
	// Where a fact has changed, this run is newer than the sheet.
	next.Sheet = maps.Clone(s.facts.Sheet)
	maps.DeleteFunc(next.Sheet, func(id string, _ report.Status) bool {
		now, found := current[id]
		return found && now.Status != s.facts.Shown[id].Status
	})
	next.SheetEntries = slices.DeleteFunc(slices.Clone(s.facts.SheetEntries), func(entry report.Entry) bool {
		last, now := s.facts.Shown[entry.ID], shown[entry.ID]
		return now.Files != last.Files || now.Score != last.Score
	})
	return next, nil
}

// renameFiles updates the stored facts if a submission's files are the same but now have another digest. The
// digest also depends on the release, and on the program that a decision chooses.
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
	if c, found := s.facts.Commands[entry.ID]; found && c.Facts.Files == old {
		c.Facts.Files = digest
		s.facts.Commands[entry.ID] = c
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
