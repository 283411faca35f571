package locate

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/typicaledits"
	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/driver/warm"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/toolchain"
)

const (
	maxTextSource = 64 << 10 // bytes of all files
	maxTextEdits  = 5000
)

// TextSearch searches for an edit of a program in any language but Python.
type TextSearch struct {
	Program toolchain.Prepared
	Goal
	// Hosts allows warm runs, which reuse a running interpreter or JVM; see package warm. The zero value allows none.
	Hosts warm.Hosts
}

// FaultIDs lists the ids that belong to one finding: that of its broken rule, and those of its mistakes in the catalogue. The
// search uses them to decide which edits to try first.
type FaultIDs []string

func (ids FaultIDs) matches(pattern string) bool {
	return slices.ContainsFunc(ids, regexp.MustCompile(pattern).MatchString)
}

// Search returns what it finds before the deadline of ctx, using all runners at once.
func (t TextSearch) Search(ctx context.Context, runners []runner.Runner) Findings {
	defer debuglog.Phase(ctx, "search for an edit")()
	source := &textSource{TextSearch: t, all: t.traces(), files: sources{}, unusable: map[edit]bool{}}
	source.screened = map[[2]edit]bool{}
	source.shared = sharing{alone: map[edit]bool{}, nextAlone: map[edit]int{}}
	for _, r := range runners {
		source.runners = append(source.runners, meteredRunner{r, &source.used})
		source.slots = append(source.slots, screenerSlot{host: r})
	}
	if t.Hosts.Open != nil {
		source.Hosts.Open = func() (runner.Runner, error) {
			host, err := t.Hosts.Open()
			return meteredRunner{host, &source.used}, err
		}
	}
	if !source.readFiles() {
		return Findings{Note: tooLargeNote}
	}
	// Without a sandbox, an edited program could do harm, because an edit can enable code that its author switched off.
	if runners[0].Confinement().Level < runner.LevelRestricted {
		if note := source.useAllowlist(); note != "" && !t.AllowEdits {
			return Findings{Note: note}
		}
	}
	defer source.close(ctx)
	var found Findings
	err := source.open(ctx)
	if err == nil {
		found.Locations, err = (&search{Goal: t.Goal, source: source, files: source.files}).find(ctx)
	}
	debuglog.Log(ctx, "search for an edit", "edits", len(source.screened), "builds", source.builds.Load(), "error", err)
	found.OutOfCPU = errors.Is(err, errOutOfCPU)
	if err != nil && !found.OutOfCPU && ctx.Err() == nil && found.Locations == nil {
		found.Note = failedNote
	}
	return found
}

type textFile struct {
	name string
	sourceedit.File
}

// readFiles reads and parses the source files that may be edited. It reports false if together they exceed maxTextSource.
func (t *textSource) readFiles() bool {
	syntax, names := t.Program.EditableSources()
	t.syntax = typicaledits.AddTo(*syntax)
	size := 0
	for _, name := range names {
		text := t.files.read(t.Program.Folder, name)
		if size += len(text); size > maxTextSource {
			return false
		}
		if text != "" {
			t.files[name] = t.syntax.Normalize(text)
			t.parsed = append(t.parsed, textFile{name, t.syntax.Parse(t.files[name])})
		}
	}
	return true
}

// A rankedEdit is an edit with the rank of its rule.
type rankedEdit struct {
	edit
	rank   int
	widens bool // see [sourceedit.Rule]
}

// listEdits sets t.edits. An edit that typically fixes one of the findings comes first, because of several edits that make every
// case pass, the first is reported.
func (t *textSource) listEdits(ctx context.Context) {
	rules := t.syntax.AllRules()
	for i, rule := range rules {
		if rule.Fixes != "" && slices.ContainsFunc(t.Targets, func(target Target) bool { return target.FaultIDs.matches(rule.Fixes) }) {
			rules[i].Rank = -1
		}
	}
	slices.SortStableFunc(rules, func(a, b sourceedit.Rule) int { return a.Rank - b.Rank })
	seen := map[edit]bool{}
	for _, rule := range rules {
		for _, f := range t.parsed {
			for found := range f.Edits(ctx, rule) {
				e := edit{File: f.name, Line: found.Line, From: found.From, To: found.To, Text: found.Text, Change: rule.Change, Note: found.Note}
				if !seen[e] {
					ranked := rankedEdit{e, max(0, rule.Rank), rule.Widens}
					ranked.isBroad = rule.IsBroad || rule.Rank == sourceedit.RankUnlikely
					t.edits = append(t.edits, ranked)
				}
				if seen[e] = true; len(seen) == maxTextEdits {
					return
				}
			}
		}
	}
}

// tenDigits matches a number that may not fit into 32 bits.
var tenDigits = regexp.MustCompile(`\d{10}`)

// editsOf returns the edits with a rank from first to last that can be combined with base, and could fix one of the traces.
func (t *textSource) editsOf(first, last int, base []edit, traces []int) (edits []edit) {
	hasLargeNumber := slices.ContainsFunc(traces, func(i int) bool {
		return tenDigits.MatchString(string(t.all[i].Input) + strings.Join(t.all[i].Expected, "\n"))
	})
	for _, e := range t.edits {
		overlaps := len(base) > 0 && t.files.overlap(base[0], e.edit)
		if first <= e.rank && e.rank <= last && (hasLargeNumber || !e.widens) && !overlaps && !t.unusable[e.edit] {
			edits = append(edits, e.edit)
		}
	}
	return edits
}
