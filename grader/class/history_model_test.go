package class

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader"
	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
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
	termStatuses = []decision.Status{
		{}, {Late: late.FromCell("2 days late")}, {Draft: true}, {Late: late.FromCell("5 hours late")},
	}
	termSuites = []func() *grader.Suite{
		ordinarySuite,
		heavierSuite,
		hiddenSuite,
	}
)

// termConfig is the content of grading.yaml.
type termConfig struct {
	suite       int
	namesHidden bool // whether it names the hidden cases, if it has none
}

// visibleFacts are what a person would know of a student after a run.
type visibleFacts struct {
	files, score string // "" without a submission
	status       decision.Status
}

// termDecision is a command, with what the manual lets it be about.
type termDecision struct {
	decision.Adjustment
	seen     []visibleFacts    // the facts that the instructor saw, and those that the instructor asked for
	statuses []decision.Status // the statuses that a sheet had shown
	quiet    bool              // no fact has changed since
	order    int               // decisions are numbered from 1
}

func (d termDecision) isAbout(now visibleFacts) bool {
	return slices.ContainsFunc(d.seen, func(seen visibleFacts) bool {
		return seen.files == now.files && seen.score == now.score && (seen.status == now.status || slices.Contains(d.statuses, now.status))
	})
}

// historyModel is a model of an instructor's output folder over a term. It stores only what a person would
// know, and takes its scores from fresh runs of one submission. Its rules are the sentences of decisions.md and grading.md;
// where those are silent, it allows either outcome.
type historyModel struct {
	// remarksOfMerge is set during a run that follows a merge, and so confirms the settings that the merge has listed.
	remarksOfMerge []string

	t               *testing.T
	class           *classroom
	fresh           map[string]string // measured scores, by programs and suite
	rosterHasStatus bool              // otherwise only "grades fill" sees lateness and drafts

	files    map[string][]string // the programs of each student
	statuses map[string]decision.Status
	file     termConfig
	inForce  termConfig // as the last run with --config read it

	droppedHidden          bool
	lastSuite              int
	last                   map[string]visibleFacts    // what the last finished run reported
	lastSheet              map[string]decision.Status // what "grades fill" has reported since
	commands               map[string]termDecision
	decisions              int               // how many were made
	ownScore               map[string]bool   // who has points or a deduction by a command in this folder
	graded                 map[string]string // the programs that commands had chosen at the last run
	ungraded, choseProgram map[string]bool   // who has no current result, and whose next result is of another program
	undone                 map[string]bool   // who ever had a command undone

	kept map[string]bool // who keeps the result of other files, during a run with --only
}

func newHistoryModel(t *testing.T, fresh map[string]string) *historyModel {
	m := &historyModel{
		t: t, fresh: fresh, files: map[string][]string{}, statuses: map[string]decision.Status{},
		lastSheet: map[string]decision.Status{},
		commands:  map[string]termDecision{},
		graded:    map[string]string{}, ungraded: map[string]bool{},
		ownScore: map[string]bool{}, choseProgram: map[string]bool{}, undone: map[string]bool{},
	}
	m.class = newClassroom(t, map[string]string{"Zoe Zed_9_assignsubmission_file/leader.sh": scriptWith()}) // keeps the class recognizable
	m.class.plan.Grading.Options.ScoreOnly = true
	return m
}

// worksheet returns the roster.
func (m *historyModel) worksheet(r *rapid.T) *collect.Roster {
	text := "Identifier,Full name,Email address,Status,Group,Grade,Maximum Grade,Grade can be changed\n"
	for _, row := range [][4]string{{"1", "Ada Ash", "1"}, {"2", "Ben Birch", "2"}, {"3", "Cy Dale", groupID, "Team A"}, {"4", "Di Elm", groupID, "Team A"}, {"9", "Zoe Zed", "9"}} {
		status := "Submitted for grading"
		switch known := m.statusInRun(row[2]); {
		case known.Draft:
			status = "Draft (not submitted)"
		case known.Late.IsLate():
			status += " - " + known.Late.String()
		}
		login := strings.ToLower(strings.Fields(row[1])[0])
		text += fmt.Sprintf("Participant %s,%s,%s@example.edu,%s,%s,,100.00,Yes\n", row[0], row[1], login, status, row[3])
	}
	roster, err := collect.ParseRoster("class.csv", []byte(text))
	if err != nil {
		r.Fatal(err)
	}
	return roster
}

func (m *historyModel) statusInRun(id string) decision.Status {
	if !m.rosterHasStatus || m.files[id] == nil {
		return decision.Status{}
	}
	return m.statuses[id]
}

// freshScore returns the measured score of a student in a class of one.
func (m *historyModel) freshScore(id string) string {
	programs := m.files[id]
	if m.graded[id] != "" {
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
		m.fresh[key] = session.ScoreText(alone.results()["x"].Result)
	}
	return m.fresh[key]
}

// useConfig puts grading.yaml in force.
func (m *historyModel) useConfig() {
	hadHidden := m.last != nil && m.inForce.suite == hiddenIndex
	m.droppedHidden = (m.droppedHidden || hadHidden) && m.file.suite != hiddenIndex && !m.file.namesHidden
	m.inForce = m.file
}

// plan does what the batch command does, with or without --config.
func (m *historyModel) plan(r *rapid.T, out string, config bool) batch.Plan {
	found, err := collect.Find(m.class.dir, nil)
	if err != nil {
		r.Fatal(err)
	}
	plan, state, suite := m.class.plan, session.LoadState(out), m.file.suite
	state.AssignIDs(found.Submissions)
	plan.Out = out
	plan.Submissions = found.Submissions
	plan.Folder = found.Folder
	plan.Roster = m.worksheet(r)
	plan.SettingsKept = !config
	plan.Gaps = plan.Roster.Join(plan.Submissions)
	if !config {
		err = json.Unmarshal(state.Settings(), &suite)
	}
	if err != nil {
		r.Fatal(err)
	}
	plan.Grading.Suite, plan.Settings = termSuites[suite](), fmt.Append(nil, suite)
	plan.Stated = manifest.Stated{Values: map[string]string{"show": "full"}}
	if suite == hiddenIndex {
		plan.Stated.Values["suites.hidden.seed"] = "7"
	}
	if config && (suite == hiddenIndex || m.file.namesHidden) {
		plan.Stated.Named = []string{"suites.hidden"}
	}
	return plan
}

func changes(o decision.Adjustment) bool {
	return o.Points != nil || o.Deduct != nil || o.Program != ""
}

// newDecision returns a decision about what "the last batch or grades fill showed".
func (m *historyModel) newDecision(id string, set decision.Adjustment) termDecision {
	m.decisions++
	decision := termDecision{Adjustment: set, seen: []visibleFacts{m.last[id]}, quiet: true, order: m.decisions}
	if status, filled := m.lastSheet[id]; filled {
		decision.statuses = append(decision.statuses, status)
	}
	return decision
}

// noteRun records what a run that finds the given facts means for a student's decisions.
func (m *historyModel) noteRun(id string, now visibleFacts) {
	last := m.last[id]
	if decision, found := m.commands[id]; found {
		decision.quiet = decision.quiet && now == last
		if at := slices.IndexFunc(decision.seen, func(seen visibleFacts) bool { return seen.files == now.files }); at >= 0 && m.choseProgram[id] {
			decision.seen = append(decision.seen, visibleFacts{now.files, now.score, decision.seen[at].status})
		}
		// "A deduction or an acceptance of late work carries over" to the score that new settings give.
		isOwnChange := m.lastSuite != m.inForce.suite && !m.droppedHidden && last.files == now.files
		isLateInSheet := slices.ContainsFunc(decision.statuses, isLate)
		for _, seen := range decision.seen {
			carries := (seen.status.Late.IsLate() || isLateInSheet) && decision.Points == nil && decision.Program == ""
			if isOwnChange && carries && seen.files == last.files && seen.score == last.score {
				decision.seen = append(decision.seen, visibleFacts{now.files, now.score, seen.status})
			}
		}
		m.commands[id] = decision
	}
	delete(m.choseProgram, id)
}

func isLate(status decision.Status) bool { return status.Late.IsLate() }
