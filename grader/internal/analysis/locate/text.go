package locate

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/driver/warm"
	"isrgrade/internal/sourceedit"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

const maxTextSource = 64 << 10 // bytes of all files

// TextSearch searches for an edit of a program in any language but Python. It finds edits by regular expressions, and
// builds each edited copy. A build can take a second, so the order of the edits decides what is found.
type TextSearch struct {
	Program toolchain.Prepared
	Goal
	// Hosts allows warm runs, which reuse a running interpreter or JVM; see package warm. The zero value allows none.
	Hosts warm.Hosts
	// Suspects lists the lines that other evidence points to. They are edited first.
	Suspects []result.Location
	Field    string // the field of the first wrong reply, or ""
	// Words holds words that are likely to occur on the faulty line, given the condition on the input under which the program
	// fails. Lines with such a word, and their neighbors, are edited earlier.
	Words []string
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
	source := &textSource{TextSearch: t, all: t.traces(), files: sources{}}
	for _, r := range runners {
		source.runners = append(source.runners, meteredRunner{r, &source.used})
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
	defer source.close()
	var found Findings
	err := source.open(ctx)
	if err == nil {
		found.Locations, err = (&search{Goal: t.Goal, source: source, files: source.files}).find(ctx)
	}
	debuglog.Log(ctx, "search for an edit", "builds", source.builds.Load(), "error", err)
	found.OutOfCPU = errors.Is(err, errOutOfCPU)
	if err != nil && !found.OutOfCPU && ctx.Err() == nil && found.Locations == nil {
		found.Note = failedNote
	}
	return found
}

type textFile struct {
	name  string
	lines []string
	sourceedit.File
}

// readFiles reads and parses the source files that may be edited. It reports false if together they exceed maxTextSource.
func (t *textSource) readFiles() bool {
	syntax, names := t.Program.EditableSources()
	t.rules = syntax.AllRules()
	size := 0
	for _, name := range names {
		text := t.files.read(t.Program.Folder, name)
		if size += len(text); size > maxTextSource {
			return false
		}
		t.parsed = append(t.parsed, textFile{name, strings.Split(text, "\n"), syntax.Parse(text)})
	}
	return true
}

// A pass is one step in the order in which edits are tried. It selects the edits that certain rewrite rules (sourceedit.Rule)
// make on certain lines, and assigns them to a round of the search. Lines are numbered from 1.
type pass struct {
	round int
	rule  func(sourceedit.Rule) bool
	line  func(f textFile, line int) bool
}

// order returns the order in which edits are tried, as a list of passes that begins with the edits most likely to be a fix. An
// edit that several passes select is tried only in the first of them.
func (t *textSource) order() []pass {
	upTo := func(rank int) func(sourceedit.Rule) bool {
		return func(r sourceedit.Rule) bool { return r.Rank <= rank }
	}
	related := relatedWords(t.Field, t.Words...)
	anywhere := func(textFile, int) bool { return true }
	fixing := func(r sourceedit.Rule) bool {
		return r.Fixes != "" && slices.ContainsFunc(t.Targets, func(target Target) bool { return target.FaultIDs.matches(r.Fixes) })
	}
	var words []*regexp.Regexp
	for _, target := range t.Targets {
		words = append(words, faultWords(target.FaultIDs))
	}
	hasFaultWord := func(f textFile, line int) bool {
		return slices.ContainsFunc(words, func(w *regexp.Regexp) bool { return w != nil && w.MatchString(f.lines[line-1]) })
	}
	near := func(f textFile, line int) bool {
		return slices.ContainsFunc(f.lines[max(0, line-2):min(line+1, len(f.lines))], related.MatchString)
	}
	// The line before a suspect line counts too, because a compiler's warning can point to the line after the fault.
	suspected := func(f textFile, line int) bool {
		return slices.ContainsFunc(t.Suspects, func(l result.Location) bool { return l.File == f.name && (l.Line == line || l.Line == line+1) })
	}
	return []pass{
		{0, fixing, anywhere}, {0, upTo(sourceedit.RankUnlikely), suspected},
		{0, func(r sourceedit.Rule) bool { return r.Rank == sourceedit.RankLikely }, hasFaultWord},
		{0, upTo(sourceedit.RankTypical), near}, {0, upTo(sourceedit.RankTypical), anywhere},
		{1, upTo(sourceedit.RankLikely), near}, {1, upTo(sourceedit.RankPossible), hasFaultWord}, {1, upTo(sourceedit.RankLikely), anywhere},
		{2, upTo(sourceedit.RankPossible), near}, {2, upTo(sourceedit.RankPossible), anywhere},
		{3, upTo(sourceedit.RankUnlikely), near}, {3, upTo(sourceedit.RankUnlikely), anywhere},
	}
}

// tenDigits matches a number that may not fit into 32 bits.
var tenDigits = regexp.MustCompile(`\d{10}`)

// editsOf yields the edits of a round that could fix one of the traces.
func (t *textSource) editsOf(ctx context.Context, round int, traces []int) iter.Seq[edit] {
	hasLargeNumber := slices.ContainsFunc(traces, func(i int) bool {
		return tenDigits.MatchString(string(t.all[i].Input) + strings.Join(t.all[i].Expected, "\n"))
	})
	passes := t.order()
	return func(yield func(edit) bool) {
		for i, p := range passes {
			for _, rule := range t.rules {
				if p.round != round || !p.rule(rule) || rule.Widens && !hasLargeNumber {
					continue
				}
				for f, e := range t.editsByRule(ctx, rule) {
					selects := func(p pass) bool { return p.rule(rule) && p.line(f, e.Line) }
					if selects(p) && !slices.ContainsFunc(passes[:i], selects) && !yield(e) {
						return
					}
				}
			}
		}
	}
}

func (t *textSource) editsByRule(ctx context.Context, rule sourceedit.Rule) iter.Seq2[textFile, edit] {
	return func(yield func(textFile, edit) bool) {
		for _, f := range t.parsed {
			for found := range f.Edits(ctx, rule) {
				e := edit{File: f.name, Line: strings.Count(t.files[f.name][:found.From], "\n") + 1, From: found.From, To: found.To, Text: found.Text, Change: rule.Change}
				if !yield(f, e) {
					return
				}
			}
		}
	}
}

// faultWords returns a pattern for the identifiers that programs usually have on the faulty line, for a finding with the given
// ids. For example, a mistake about shrinking the ISR is usually on a line with "lag". It returns nil for other ids.
func faultWords(ids FaultIDs) *regexp.Regexp {
	for _, row := range []struct{ id, words string }{
		{"join", "hw|water"},
		{"branch|caught-up|-counts", "caught|fetch|prev"},
		{"hw-|watermark", "hw|water|low|small|min[^_i]"},
		{"min-isr|writ", "min_?i"},
		{"shrink|lag-|late-|stays|leaves|exempt", "lag"},
		{"leo|append|offset", "leo|end"},
	} {
		if ids.matches(row.id) {
			return regexp.MustCompile("(?i)" + row.words)
		}
	}
	return nil
}

// relatedWords returns a pattern for the given words, and for the identifiers that programs usually have in the
// code that computes a field of a reply.
func relatedWords(field string, words ...string) *regexp.Regexp {
	return regexp.MustCompile("(?i)" + strings.Join(append(slices.Clip(words), ""), "|") + cmp.Or(map[string]string{
		"hw":       "hw|water|high|low|min[^_i]",
		"isr":      "isr|sync|lag|caught|fetch|member",
		"leo":      "leo|end|append",
		"writable": "writ|min_?i",
		"writes":   "writ|min_?i",
	}[strings.ToLower(field)], "hw|water|isr|sync|lag|caught"))
}
