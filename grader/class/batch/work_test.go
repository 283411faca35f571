package batch

import (
	"slices"
	"testing"

	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
)

func TestWhatIsGradedAgain(t *testing.T) {
	now := journal.Key{Suite: "cases", Weights: "weights", Options: "options", Grader: "this build"}
	// stored returns the key of a result that differs from the needed one in the given parts.
	stored := func(parts ...journal.Part) *journal.Key {
		key := now
		key.Content = "files"
		fields := map[journal.Part]*string{
			journal.Content: &key.Content, journal.Suite: &key.Suite, journal.Weights: &key.Weights,
			journal.Options: &key.Options, journal.Grader: &key.Grader, journal.Tools: (*string)(&key.Versions),
		}
		for _, part := range parts {
			*fields[part] = "Python: old\n"
		}
		return &key
	}
	const old, weights, tools = journal.Grader, journal.Weights, journal.Tools
	for _, test := range []struct {
		situation           string
		last, twin          *journal.Key
		regrade, unselected bool
		want                action
	}{
		{situation: "a first submission", want: execute},
		{situation: "nothing has changed", last: stored(), twin: stored(), want: leave},
		{situation: "a resubmission", last: stored(journal.Content), want: execute},
		{situation: "a copy of another student's files", twin: stored(), want: reuse},
		{situation: "other weights", last: stored(weights), twin: stored(weights), want: reuse},
		{situation: "other cases", last: stored(journal.Suite), want: execute},
		{situation: "another time limit", last: stored(journal.Options), want: execute},
		{situation: "a new Python", last: stored(tools), twin: stored(tools), want: execute},
		{situation: "--regrade", last: stored(), twin: stored(), regrade: true, want: execute},
		{situation: "--only names somebody else", unselected: true, want: leave},
		{situation: "an upgrade", last: stored(old), want: keep},
		{situation: "an upgrade with other digests", last: stored(old, journal.Suite, weights), want: keep},
		{situation: "an upgrade and other cases", last: stored(old, journal.Options), want: execute},
		{situation: "an upgrade and other weights", last: stored(old, weights), want: reweight},
		{situation: "an upgrade and other weights, with --only for somebody else",
			last: stored(old, weights), unselected: true, want: keep},
		{situation: "an upgrade and a resubmission", last: stored(old, journal.Content), want: execute},
		{situation: "an upgrade and --regrade", last: stored(old), regrade: true, want: execute},
		{situation: "--regrade of somebody else", last: stored(old), regrade: true, unselected: true, want: keep},
	} {
		t.Run(test.situation, func(t *testing.T) {
			c := candidate{content: "files", isSelected: !test.unselected, last: test.last, twin: test.twin}
			c.hasSameFiles = test.last != nil && test.last.Content == c.content
			settings := workSettings{key: now, regrade: test.regrade, tools: "Python: new\n"}
			settings.outdated = []string{stored(old, journal.Options).SettingsID()}
			w := planWork([]candidate{c}, settings)
			if got := w.tasks[0].action; got != test.want {
				t.Errorf("the action is %d, want %d", got, test.want)
			}
		})
	}

	kept := candidate{id: "ada", last: stored(old, journal.Suite), hasSameFiles: true}
	alone := planWork([]candidate{kept}, workSettings{key: now})
	if alone.mixedStagesID != "" {
		t.Errorf("a class of kept results: %+v; want no refusal", alone)
	}
	if mixed := planWork([]candidate{kept, {id: "new"}}, workSettings{key: now}); mixed.mixedStagesID != "ada" {
		t.Errorf("a new result beside one with other stages: %+v; want a refusal", mixed)
	}
}

func TestWhichResultsOfAnotherBuildAreOutdated(t *testing.T) {
	old := journal.Key{Suite: "cases", Weights: "weights", Grader: "old"}
	older, now, changed := old, old, old
	older.Suite = "earlier cases"
	now.Grader = "new"
	changed.Grader, changed.Suite = "new", "other cases"
	for _, test := range []struct {
		situation   string
		last        manifest.Manifest
		key         journal.Key
		changesRuns bool
		want        bool
	}{
		{"only an upgrade", manifest.Manifest{Key: old}, changed, false, false},
		{"an upgrade and a change", manifest.Manifest{Key: old}, now, true, true},
		{"a second run after the upgrade", manifest.Manifest{Key: now}, now, true, false},
		{"a change after the upgrade", manifest.Manifest{Key: now}, changed, false, true},
		{
			"that run was interrupted", manifest.Manifest{Key: changed, Outdated: []string{old.SettingsID()}}, changed,
			false, true,
		},
		{"the old release was interrupted after a change", manifest.Manifest{Key: older}, now, false, true},
	} {
		t.Run(test.situation, func(t *testing.T) {
			test.last.Schema = "any"
			results := &journal.Journal{ByID: map[string]journal.Position{"ada": {Key: old}}}
			plan := Plan{ChangesRuns: func() bool { return test.changesRuns }}
			b := batch{plan: plan, session: &session.Session{Journal: results, Previous: test.last, Key: test.key}}
			if got := slices.Contains(b.outdatedSettings(), old.SettingsID()); got != test.want {
				t.Errorf("is outdated: %t", got)
			}
		})
	}
}
