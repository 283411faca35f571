package class

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/internal/tier"
)

// checkSeeded runs a property with a fixed seed. Rapid takes these settings from flags only, so a test
// that calls it must not be parallel.
func checkSeeded(t *testing.T, checks int, property func(*rapid.T)) {
	for name, value := range map[string]string{"rapid.seed": "44", "rapid.checks": fmt.Sprint(checks), "rapid.nofailfile": "true", "rapid.shrinktime": "5s"} {
		before := flag.Lookup(name).Value.String()
		if err := flag.Set(name, value); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = flag.Set(name, before) })
	}
	rapid.Check(t, property)
}

var (
	termStudents = []string{"ada", "ben"} // few, so that actions often affect the same student
	termPrograms = []string{scriptWith(), scriptWith("never-shrinks"), scriptWith("shrink-at-limit"), script(crashDirective), script(spyDirective)}
	termSuites   = []func() *grader.Suite{ordinarySuite, heavierSuite, hiddenSuite}
)

// reportedWork is a submission and its measured score, as a finished run reported them.
type reportedWork struct {
	program string
	score   grader.Points
}

// historyModel is a model of an instructor's output folder over a term. It stores only what a person would
// know, and takes its scores from fresh runs of one submission.
type historyModel struct {
	t      *testing.T
	class  *classroom
	roster *Roster
	fresh  map[string]grader.Points // by program and suite

	files     map[string]string // by student
	suite     int               // in the instructor's grading.yaml
	overrides Overrides         // likewise
	// In force are the settings of the last run that was given grading.yaml.
	suiteInForce     int
	overridesInForce Overrides
	last             map[string]reportedWork   // what the last finished run reported
	decidedOn        map[string][]reportedWork // what the runs just before and after a student's override reported
}

func newHistoryModel(t *testing.T, fresh map[string]grader.Points) *historyModel {
	roster, err := parseRoster("class.csv", []byte("id,name\nada,Ada A\nben,Ben B\nzoe,Zoe Z\n"))
	if err != nil {
		t.Fatal(err)
	}
	m := &historyModel{t: t, roster: roster, fresh: fresh, files: map[string]string{"zoe": scriptWith()}, overrides: Overrides{}, decidedOn: map[string][]reportedWork{}}
	m.class = newClassroom(t, map[string]string{"zoe.sh": scriptWith()}) // never removed, so that the class is still recognized
	m.class.plan.Grading.Options.ExperimentRuns = 1
	return m
}

func (m *historyModel) freshScore(program string) grader.Points {
	key := fmt.Sprint(m.suiteInForce, program)
	if _, known := m.fresh[key]; !known {
		alone := newClassroomWith(m.t, &isrExercise().Track, termSuites[m.suiteInForce](), map[string]string{"x.sh": program})
		alone.run()
		m.fresh[key] = alone.results()["x"].Score
	}
	return m.fresh[key]
}

// plan does what the batch command does, with or without --config.
func (m *historyModel) plan(r *rapid.T, out string, config bool) Plan {
	found, err := Find(m.class.dir, nil)
	if err != nil {
		r.Fatal(err)
	}
	plan, memory, suite := m.class.plan, Recall(out), m.suite
	plan.Out, plan.Entries, plan.Folder, plan.Students, plan.SettingsKept = out, found.Entries, found.Folder, m.roster, !config
	plan.Roster = m.roster.Join(plan.Entries)
	if config {
		var named []NamedOverride
		for _, id := range overriddenIDs(m.overrides) {
			named = append(named, NamedOverride{Override: m.overrides[id], Name: id})
		}
		plan.Overrides, err = memory.ResolveOverrides(named, plan.Entries, m.roster, plan.Roster)
	} else if plan.Overrides, err = memory.KeepOverrides(plan.Entries); err == nil {
		err = json.Unmarshal(memory.Settings(), &suite)
	}
	if err != nil {
		r.Fatal(err)
	}
	plan.Grading.Suite, plan.Settings = termSuites[suite](), fmt.Append(nil, suite)
	return plan
}

// useConfig puts grading.yaml in force, and reports whether that changes the suite.
func (m *historyModel) useConfig() (changed bool) {
	maps.DeleteFunc(m.decidedOn, func(id string, _ []reportedWork) bool { return m.overrides[id] != m.overridesInForce[id] })
	changed = m.suiteInForce != m.suite
	m.suiteInForce, m.overridesInForce = m.suite, maps.Clone(m.overrides)
	return changed
}

func (m *historyModel) run(r *rapid.T) {
	config := m.last == nil || rapid.Bool().Draw(r, "--config")
	plan := m.plan(r, m.class.plan.Out, config)
	plan.Regrade = rapid.IntRange(0, 5).Draw(r, "--regrade") == 5
	changed := config && m.useConfig()
	if rapid.IntRange(0, 2).Draw(r, "interrupt") == 2 {
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		plan.Watch.Graded = func(grader.Result) { cancel() }
		done, err := Run(ctx, plan)
		if err == nil {
			m.check(r, done, changed)
			return
		}
		if _, readErr := ReadGradebook(plan.Out); !errors.As(err, new(*InterruptedError)) || readErr == nil {
			r.Fatalf("an interrupted run returns %v, and its gradebook %v", err, readErr)
		}
		plan = m.plan(r, plan.Out, config && rapid.Bool().Draw(r, "--config again"))
	}
	done, err := Run(r.Context(), plan)
	if err != nil {
		r.Fatal(err)
	}
	m.check(r, done, changed)
}

// only grades one student. The others have a right score, or are listed.
func (m *historyModel) only(r *rapid.T) {
	if m.last == nil {
		r.Skip("there is no output folder yet")
	}
	plan := m.plan(r, m.class.plan.Out, false)
	plan.Only = []string{"zoe"}
	done, err := Run(r.Context(), plan)
	if errors.As(err, new(*OtherSettingsError)) {
		return // a student has come back, whose result is of older settings
	}
	if err != nil {
		r.Fatal(err)
	}
	results := m.class.results()
	for id, program := range m.files {
		if result, graded := results[id]; graded && result.Score != m.finalScore(id, m.freshScore(program)) || !graded && !isListed(done.Summary.Attention, "", id) {
			r.Fatalf("after --only, %s has %s points (graded: %t), and the list is %v", id, result.Score, graded, done.Summary.Attention)
		}
	}
}

func (m *historyModel) shardAndMerge(r *rapid.T) {
	changed := m.useConfig()
	parent := filepath.Dir(m.class.plan.Out)
	if rapid.Bool().Draw(r, "new shard folders") {
		parent = m.t.TempDir()
	}
	var folders []string
	for index := 1; index <= 2; index++ {
		folders = append(folders, filepath.Join(parent, fmt.Sprint("shard", index)))
		plan := m.plan(r, folders[index-1], true)
		plan.Shard = Shard{index, 2}
		if _, err := Run(r.Context(), plan); err != nil {
			r.Fatal(err)
		}
	}
	done, err := Merge(folders, m.class.plan.Out, "", findTrack)
	if err != nil {
		r.Fatal(err)
	}
	// A merge keeps the overrides that were changed in the merged folder.
	if merged := Recall(m.class.plan.Out).previous.Overrides; fmt.Sprint(merged) != fmt.Sprint(m.overridesInForce) {
		m.overridesInForce, m.decidedOn = merged, map[string][]reportedWork{}
	}
	m.check(r, done, changed)
}

func (m *historyModel) finalScore(id string, measured grader.Points) grader.Points {
	switch override := m.overridesInForce[id]; {
	case override.Points != nil:
		return *override.Points
	case override.Deduct != nil:
		return max(0, measured-*override.Deduct)
	}
	return measured
}

func isListed(list report.Attention, title, id string) bool {
	return slices.ContainsFunc(list, func(one report.Concern) bool {
		return strings.Contains(one.Title, title) && strings.Contains(fmt.Sprint(one.Entries), "("+id+")")
	})
}

func (m *historyModel) check(r *rapid.T, done Report, suiteChanged bool) {
	results, list, now := m.class.results(), done.Summary.Attention, map[string]reportedWork{}
	for _, id := range termStudents {
		program, submitted := m.files[id]
		override, overridden := m.overridesInForce[id]
		if now[id] = (reportedWork{}); submitted {
			now[id] = reportedWork{program, m.freshScore(program)}
		}
		if _, found := m.decidedOn[id]; overridden && !found {
			m.decidedOn[id] = []reportedWork{m.last[id], now[id]}
		}
		result, hasRow := results[id]
		if !submitted && hasRow != (override.Points != nil) && isListed(list, "", id) {
			continue // the merged folder and its shards differ in this override
		}
		if want := m.finalScore(id, now[id].score); hasRow != (submitted || override.Points != nil) || hasRow && result.Score != want {
			r.Fatalf("%s has %s points (row: %t); want %s, as in a fresh run", id, result.Score, hasRow, want)
		}
		outdated := overridden && submitted && !slices.Contains(m.decidedOn[id], now[id])
		titles := map[string]string{"the score was set for other work": "overrides that are older"} // other entries may end with the next run
		for why, must := range map[string]bool{
			"the score was set for other work": outdated && override.Points != nil,
			"the score is above the maximum":   result.Score > result.MaxScore && !override.Reviewed,
			"nobody has reviewed this zero":    submitted && now[id].score == 0 && override.Points == nil && (!override.Reviewed || outdated),
			"the override has no submission":   !submitted && override.Deduct != nil,
			"the settings changed the score":   suiteChanged && submitted && m.last[id].program == program && m.last[id].score != now[id].score,
		} {
			if must && !isListed(list, titles[why], id) {
				r.Fatalf("%s is not listed, though %s: %v", id, why, list)
			}
		}
		if submitted && !overridden && isListed(list, "override", id) {
			r.Fatalf("%s is listed for an override, and has none: %v", id, list)
		}
	}
	m.last = now
}

func (m *historyModel) actions() map[string]func(*rapid.T) {
	student := rapid.SampledFrom(termStudents)
	points := rapid.Map(rapid.OneOf(rapid.Int64Range(0, 10000), rapid.Int64Range(0, 99999999)), func(n int64) *grader.Points { return new(grader.Points(n)) })
	return map[string]func(*rapid.T){
		"submit": func(r *rapid.T) {
			id := student.Draw(r, "student")
			m.files[id] = rapid.SampledFrom(termPrograms).Draw(r, "program")
			m.class.write(id+".sh", m.files[id])
		},
		"withdraw": func(r *rapid.T) {
			id := student.Draw(r, "student")
			delete(m.files, id)
			_ = os.Remove(filepath.Join(m.class.dir, id+".sh"))
		},
		"change the settings": func(r *rapid.T) { m.suite = rapid.IntRange(0, len(termSuites)-1).Draw(r, "suite") },
		"add an override": func(r *rapid.T) {
			value := points.Draw(r, "points")
			m.overrides[student.Draw(r, "student")] = rapid.SampledFrom([]Override{
				{Points: value}, {Deduct: value}, {Reviewed: true}, {Points: value, Reviewed: true}, {Note: "seen"},
			}).Draw(r, "override")
		},
		"remove an override": func(r *rapid.T) { delete(m.overrides, student.Draw(r, "student")) },
		"run":                m.run,
		"run again":          m.run,
		"run with --only":    m.only,
		"shard and merge":    m.shardAndMerge,
	}
}

func checkHistory(t *testing.T, terms int) {
	fresh := map[string]grader.Points{}
	checkSeeded(t, terms, func(r *rapid.T) {
		actions := newHistoryModel(t, fresh).actions()
		for _, first := range []string{"submit", "submit", "add an override", "add an override", "run"} {
			actions[first](r)
		}
		r.Repeat(actions)
	})
}

func TestAfterAnyHistoryAScoreIsThatOfAFreshRunOrIsListed(t *testing.T) { checkHistory(t, 8) }

func TestEvalAfterAnyHistoryAScoreIsThatOfAFreshRunOrIsListed(t *testing.T) {
	tier.Eval(t)
	checkHistory(t, 300)
}
