package class

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader"
	"isrgrade/grader/report"
)

const (
	groupID     = "7"
	memberKey   = "cy@example.edu"
	hiddenIndex = 2 // in termSuites
)

var (
	termStudents  = []string{"1", "2", groupID} // few, so that actions often affect the same student
	termAddresses = map[string]string{"1": "ada@example.edu", "2": "ben@example.edu", groupID: memberKey}
	termFolders   = map[string]string{
		"1": "Ada Ash_1_assignsubmission_file", "2": "Ben Birch_2_assignsubmission_file", groupID: "Team A_7_assignsubmission_file",
	}
	termFiles    = []string{"leader.sh", "second.sh"}
	termPrograms = []string{scriptWith(), script(faultDirective), scriptWith("shrink-at-limit"), script(crashDirective), script(spyDirective)}
	termStatuses = []report.Status{{}, {Late: "2 days late"}, {Draft: true}, {Late: "5 hours late"}}
	termSuites   = []func() *grader.Suite{
		ordinarySuite,
		heavierSuite,
		hiddenSuite,
	}
)

// termConfig is the content of grading.yaml.
type termConfig struct {
	suite       int
	namesHidden bool // whether it names the hidden cases, if it has none
	overrides   Overrides
}

// visibleFacts are what a person would know of a student after a run.
type visibleFacts struct {
	files, score string // "" without a submission
	status       report.Status
}

// termDecision is an override with the facts that the instructor saw in the reports, and in the last sheet.
type termDecision struct {
	override Override
	facts    visibleFacts
	inSheet  report.Status
	sawSheet bool
}

// historyModel is a model of an instructor's output folder over a term. It stores only what a person would
// know, and takes its scores from fresh runs of one submission.
type historyModel struct {
	t               *testing.T
	class           *classroom
	fresh           map[string]string // measured scores, by programs and suite
	rosterHasStatus bool              // otherwise only "grades fill" sees lateness and drafts

	files    map[string][]string // the programs of each student
	statuses map[string]report.Status
	file     termConfig
	inForce  termConfig // as the last run with --config read it

	droppedHidden bool
	lastSuite     int
	last          map[string]visibleFacts  // what the last finished run reported
	lastSheet     map[string]report.Status // what "grades fill" has reported since
	decided       map[string]termDecision
}

func newHistoryModel(t *testing.T, fresh map[string]string) *historyModel {
	m := &historyModel{
		t: t, fresh: fresh, files: map[string][]string{}, statuses: map[string]report.Status{}, file: termConfig{overrides: Overrides{}},
		lastSheet: map[string]report.Status{}, decided: map[string]termDecision{},
	}
	m.class = newClassroom(t, map[string]string{"Zoe Zed_9_assignsubmission_file/leader.sh": scriptWith()}) // keeps the class recognizable
	m.class.plan.Grading.Options.ScoreOnly = true
	return m
}

// worksheet returns the roster.
func (m *historyModel) worksheet(r *rapid.T) *Roster {
	text := "Identifier,Full name,Email address,Status,Group,Grade,Maximum Grade,Grade can be changed\n"
	for _, row := range [][4]string{{"1", "Ada Ash", "1"}, {"2", "Ben Birch", "2"}, {"3", "Cy Dale", groupID, "Team A"}, {"4", "Di Elm", groupID, "Team A"}, {"9", "Zoe Zed", "9"}} {
		status := "Submitted for grading"
		switch known := m.statusInRun(row[2]); {
		case known.Draft:
			status = "Draft (not submitted)"
		case known.Late != "":
			status += " - " + known.Late
		}
		login := strings.ToLower(strings.Fields(row[1])[0])
		text += fmt.Sprintf("Participant %s,%s,%s@example.edu,%s,%s,,100.00,Yes\n", row[0], row[1], login, status, row[3])
	}
	roster, err := parseRoster("class.csv", []byte(text))
	if err != nil {
		r.Fatal(err)
	}
	return roster
}

func (m *historyModel) statusInRun(id string) report.Status {
	if !m.rosterHasStatus || m.files[id] == nil {
		return report.Status{}
	}
	return m.statuses[id]
}

// freshScore returns the measured score of a student in a class of one.
func (m *historyModel) freshScore(id string) string {
	programs := m.files[id]
	if m.inForce.overrides[id].Program != "" {
		programs = programs[len(programs)-1:]
	}
	key := fmt.Sprint(m.inForce.suite, programs)
	if _, known := m.fresh[key]; !known {
		alone := newClassroomWith(m.t, &isrExercise().Track, termSuites[m.inForce.suite](), nil)
		for i, program := range programs {
			alone.write(filepath.Join("x", termFiles[i]), program)
		}
		alone.plan.Grading.Options.ScoreOnly = true
		alone.run()
		m.fresh[key] = scoreText(alone.results()["x"])
	}
	return m.fresh[key]
}

// useConfig puts grading.yaml in force.
func (m *historyModel) useConfig() {
	maps.DeleteFunc(m.file.overrides, func(id string, o Override) bool { return o.Program != "" && len(m.files[id]) < 2 })
	hadHidden := m.last != nil && m.inForce.suite == hiddenIndex
	m.droppedHidden = (m.droppedHidden || hadHidden) && m.file.suite != hiddenIndex && !m.file.namesHidden
	m.inForce = m.file
	m.inForce.overrides = maps.Clone(m.file.overrides)
}

// plan does what the batch command does, with or without --config.
func (m *historyModel) plan(r *rapid.T, out string, config bool) Plan {
	found, err := Find(m.class.dir, nil)
	if err != nil {
		r.Fatal(err)
	}
	plan, memory, suite := m.class.plan, Recall(out), m.file.suite
	plan.Out, plan.Entries, plan.Folder, plan.Students, plan.SettingsKept = out, found.Entries, found.Folder, m.worksheet(r), !config
	plan.Roster = plan.Students.Join(plan.Entries)
	if config {
		var named []NamedOverride
		for _, id := range overriddenIDs(m.file.overrides) {
			named = append(named, NamedOverride{Override: m.file.overrides[id], Name: m.file.overrides[id].Key})
		}
		plan.Overrides, err = memory.ResolveOverrides(named, plan.Entries, plan.Students, plan.Roster)
	} else if plan.Overrides, err = memory.KeepOverrides(plan.Entries); err == nil {
		err = json.Unmarshal(memory.Settings(), &suite)
	}
	if err != nil {
		r.Fatal(err)
	}
	plan.Grading.Suite, plan.Settings = termSuites[suite](), fmt.Append(nil, suite)
	plan.Stated = Stated{Values: map[string]string{"show": "full"}}
	if suite == hiddenIndex {
		plan.Stated.Values["suites.hidden.seed"] = "7"
	}
	if config && (suite == hiddenIndex || m.file.namesHidden) {
		plan.Stated.Named = []string{"suites.hidden"}
	}
	return plan
}

// decide notes what a new or edited override was written for.
func (m *historyModel) decide(id string, now visibleFacts) {
	override, found := m.inForce.overrides[id]
	old := m.decided[id].override
	if !found {
		delete(m.decided, id)
	}
	if !found {
		return
	}
	defer func() { // the run may learn what the instructor saw in the sheet
		if decision := m.decided[id]; decision.sawSheet && decision.inSheet == now.status {
			decision.facts.status = now.status
			m.decided[id] = decision
		}
	}()
	if override.equal(old) {
		return
	}
	facts := m.last[id]
	newDeduction := override.Deduct != nil && !equalPoints(override.Deduct, old.Deduct)
	switch {
	case m.last == nil, newDeduction && now.files != "" && now.files != facts.files:
		facts = now
	case override.Program != old.Program && now.files == facts.files:
		facts.score, facts.status.Late = now.score, now.status.Late
	}
	inSheet, filled := m.lastSheet[id]
	if !filled {
		inSheet = facts.status
	}
	m.decided[id] = termDecision{override, facts, inSheet, filled}
}

func (m *historyModel) finalScore(id, measured string) grader.Points {
	var score grader.Points
	_ = score.UnmarshalJSON([]byte(measured)) // a judge error has 0
	switch override := m.inForce.overrides[id]; {
	case override.Points != nil:
		return *override.Points
	case override.Deduct != nil:
		return max(0, score-*override.Deduct)
	}
	return score
}

// check compares a finished run with the model.
func (m *historyModel) check(r *rapid.T, done Report) {
	results, list, all := m.class.results(), done.Summary.Attention, map[string]visibleFacts{}
	stored := Recall(m.class.plan.Out).previous.Overrides
	for _, id := range termStudents {
		var now visibleFacts
		if m.files[id] != nil {
			now = visibleFacts{fmt.Sprint(m.files[id]), m.freshScore(id), m.statusInRun(id)}
		}
		result, hasRow := results[id]
		if !stored[id].equal(m.inForce.overrides[id]) {
			r.Fatalf("%s has the override %+v; want %+v", id, stored[id], m.inForce.overrides[id])
		}
		if !hasRow && isListed(list, "without a current result", id) {
			all[id] = m.last[id]
			continue
		}
		m.decide(id, now)
		if want := m.finalScore(id, now.score); hasRow != (now.files != "" || m.inForce.overrides[id].Points != nil) || hasRow && result.Score != want {
			r.Fatalf("%s has %s points (row: %t); want %s, as in a fresh run", id, result.Score, hasRow, want)
		}
		m.checkEntries(r, list, id, now, result)
		if all[id] = now; now.status != m.last[id].status {
			delete(m.lastSheet, id)
		}
	}
	if listed := slices.ContainsFunc(list, func(c report.Concern) bool { return strings.Contains(fmt.Sprint(c), "dropped hidden cases") }); listed != m.droppedHidden {
		r.Fatalf("the hidden cases were dropped: %t, but the list is %v", m.droppedHidden, list)
	}
	m.last, m.lastSuite = all, m.inForce.suite
}

func (m *historyModel) checkEntries(r *rapid.T, list report.Attention, id string, now visibleFacts, result grader.Result) {
	decision, overridden := m.decided[id]
	last, failed := m.last[id], string(grader.JudgeError)
	for title, want := range map[string]bool{
		"overrides that are older": overridden && decision.facts != now,
		"name one member":          overridden && m.inForce.overrides[id].Key == memberKey,
		"the grader failed":        now.score == failed && decision.override.Points == nil,
		"late work":                now.status.Late != "" && (!overridden || decision.facts.status.Late != now.status.Late || decision.facts.files != now.files || decision.facts.score != now.score),
	} {
		if isListed(list, title, id) != want {
			r.Fatalf("%s under %q: want %t, with the facts %+v and %+v: %v", id, title, want, now, decision, list)
		}
	}
	isNew := !overridden || decision.facts.files != now.files
	for title, must := range map[string]bool{
		"zeros":                now.score == "0" && isNew,
		"drafts":               now.status.Draft && isNew,
		"above the maximum":    result.Score > result.MaxScore && isNew,
		"without a submission": now.files == "" && isNew,
		"the settings changed": m.lastSuite != m.inForce.suite && now.files != "" && last.files == now.files && last.score != now.score && len(m.files[id]) == 1,
	} {
		if must && !isListed(list, title, id) {
			r.Fatalf("%s is not under %q: %v", id, title, list)
		}
	}
}

// checkSheet checks the list of "grades fill".
func (m *historyModel) checkSheet(r *rapid.T, list report.Attention, statuses map[string]report.Status) {
	for id, status := range statuses {
		decision, overridden := m.decided[id]
		changed := overridden && decision.inSheet != status || !overridden && status != report.Status{}
		if changed && m.last[id].files != "" && !isListed(list, "", id) {
			r.Fatalf("%s is not listed, though the sheet says %+v and the decision is %+v: %v", id, status, decision, list)
		}
	}
	maps.Copy(m.lastSheet, statuses)
}
