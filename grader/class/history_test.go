package class

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// checksFlag guards the flag from which Rapid takes the number of checks when it begins.
var checksFlag sync.Mutex

// checkSeeded runs a property the given number of times. Every property of this package must use it.
func checkSeeded(t *testing.T, checks int, property func(*rapid.T)) {
	t.Parallel()
	checksFlag.Lock()
	unlock := sync.OnceFunc(checksFlag.Unlock)
	defer unlock()
	if err := flag.Set("rapid.checks", strconv.Itoa(checks)); err != nil {
		t.Fatal(err)
	}
	rapid.Check(t, func(r *rapid.T) {
		unlock()
		property(r)
	})
}

// This file has the instructor's and the students' actions in a term. history_check_test.go has what must hold
// after them.

func (m *historyModel) run(r *rapid.T) {
	config := m.last == nil || rapid.IntRange(0, 3).Draw(r, "--config") > 0
	if config {
		m.useConfig()
	}
	plan := m.plan(r, m.class.plan.Out, config)
	plan.Regrade = rapid.IntRange(0, 7).Draw(r, "--regrade") == 7
	if rapid.IntRange(0, 3).Draw(r, "interrupt") == 3 {
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		plan.Watch.Graded = func(assessment.Assessment) { cancel() }
		done, err := batch.Run(ctx, plan)
		if err == nil {
			m.checkBatch(r, done)
			return
		}
		if _, readErr := grades.Read(plan.Out); !errors.As(err, new(*batch.InterruptedError)) || readErr == nil {
			r.Fatalf("an interrupted run returns %v, and its gradebook %v", err, readErr)
		}
		plan = m.plan(r, plan.Out, config && rapid.Bool().Draw(r, "--config again"))
	}
	m.finishRun(r, plan)
}

func (m *historyModel) finishRun(r *rapid.T, plan batch.Plan) attention.Attention {
	done, err := batch.Run(r.Context(), plan)
	if err != nil {
		r.Fatal(err)
	}
	m.checkBatch(r, done)
	return done.Summary.Attention
}

// checkBatch is check after a run that has graded the programs that commands chose.
func (m *historyModel) checkBatch(r *rapid.T, done session.Report) {
	for _, id := range termStudents {
		if m.kept[id] {
			continue
		}
		m.choseProgram[id] = m.choseProgram[id] || m.graded[id] != m.commands[id].Program
		m.graded[id] = m.commands[id].Program
	}
	m.check(r, done)
}

func (m *historyModel) runWithConfig(r *rapid.T) attention.Attention {
	m.useConfig()
	return m.finishRun(r, m.plan(r, m.class.plan.Out, true))
}

// only grades one student. The others have a right score, or are listed.
func (m *historyModel) only(r *rapid.T) {
	plan := m.plan(r, m.class.plan.Out, false)
	plan.Only = []string{"9"}
	done, err := batch.Run(r.Context(), plan)
	if isRefusal(err, "--only would drop") {
		return // a student has come back, whose result is of older settings
	}
	if err != nil {
		r.Fatal(err)
	}
	m.kept = map[string]bool{}
	defer clear(m.kept)
	for id, last := range m.last {
		hasOtherChoice := m.commands[id].Program != m.graded[id] && len(m.files[id]) > 1
		m.kept[id] = last.files != "" && !m.ungraded[id] && (last.files != fmt.Sprint(m.files[id]) || hasOtherChoice)
	}
	m.checkBatch(r, done)
}

func (m *historyModel) shardAndMerge(r *rapid.T) {
	m.runWithConfig(r) // so that the merged folder and the shards agree on the chosen programs
	m.change(r)
	m.useConfig()
	parent := filepath.Dir(m.class.plan.Out)
	areNew := rapid.Bool().Draw(r, "new shard folders")
	if areNew {
		parent = m.t.TempDir()
	}
	var folders []string
	for index := 1; index <= 2; index++ {
		folders = append(folders, filepath.Join(parent, fmt.Sprint("shard", index)))
		plan := m.plan(r, folders[index-1], true)
		plan.Shard = manifest.Shard{Index: index, Count: 2}
		if _, err := batch.Run(r.Context(), plan); err != nil {
			r.Fatal(err)
		}
	}
	id := rapid.SampledFrom(termStudents).Draw(r, "decided in a shard")
	isOverruled := false
	if areNew && m.files[id] != nil {
		isOverruled = m.decideInShard(r, id, folders)
	}
	done, err := merge.Run(folders, m.class.plan.Out, "", findTrack)
	if err != nil {
		r.Fatal(err)
	}
	if isOverruled && !isListed(done.Summary.Attention, "differ between the merged folder and a shard", id) {
		r.Fatalf("%s has other points in a shard, but the list is %v", id, done.Summary.Attention)
	}
	if len(done.KeptByMerge) > 0 { // a new shard cannot show that a submission was withdrawn, or is an earlier one again
		m.remarksOfMerge = done.Summary.Remarks
		m.finishRun(r, m.plan(r, m.class.plan.Out, true))
		m.remarksOfMerge = nil
		return
	}
	clear(m.graded) // the shards know nothing of the merged folder's commands
	m.check(r, done)
}

// decideInShard sets a student's points in a shard, if the merged folder has set a score or has no decision. It reports
// whether that of the merged folder must win.
func (m *historyModel) decideInShard(r *rapid.T, id string, folders []string) bool {
	if !m.ownScore[id] && m.commands[id].order > 0 {
		return false
	}
	shard, request := folders[1], setPoints(id, 7700)
	if (manifest.Shard{Index: 1, Count: 2}).Has(id) {
		shard = folders[0]
	}
	if _, _, err := decide.Record(shard, request, findTrack); err != nil {
		r.Fatal(err)
	}
	isOverruled := m.ownScore[id] || m.undone[id] // the merged folder has records that the new shard lacks
	if !isOverruled {
		m.decisions++
		seen := visibleFacts{fmt.Sprint(m.files[id]), m.freshScore(id), m.statusInRun(id)}
		m.commands[id] = termDecision{Adjustment: request.Adjustment, seen: []visibleFacts{seen}, order: m.decisions}
	}
	return isOverruled
}

// fill does what "grades fill" does with the current worksheet.
func (m *historyModel) fill(r *rapid.T) attention.Attention {
	book, err := grades.Read(m.class.plan.Out)
	if err != nil {
		r.Fatal(err)
	}
	statuses := map[string]decision.Status{}
	for _, result := range book.Results {
		if result.Program != "" { // a sheet has no status for a student without a submission
			statuses[result.ID] = m.statuses[result.ID]
		}
	}
	if err := book.Remember(decision.Sheet{Statuses: statuses, IsPreview: true}, findTrack); err != nil {
		r.Fatal(err)
	}
	list := attention.NeedsAttention(book.Index())
	m.checkSheet(r, list, statuses)
	return list
}

// paste runs every offered command. That must change no score, and leave only what no decision can settle.
func (m *historyModel) paste(r *rapid.T) {
	list, fromSheet := m.runWithConfig(r), rapid.Bool().Draw(r, "from grades fill")
	if fromSheet {
		list = m.fill(r)
	}
	before := m.class.results()
	for _, concern := range list {
		for _, entry := range concern.Entries {
			if !entry.NotDismissible {
				reviewed := decision.Adjustment{Reviewed: true}
				m.decide(r, entry.ID, decide.Request{IDs: []string{entry.ID}, Adjustment: reviewed})
			}
		}
	}
	if list = m.runWithConfig(r); fromSheet {
		list = m.fill(r)
	}
	for id, result := range m.class.results() {
		if result.Score() != before[id].Score() {
			r.Fatalf("pasting changed the score of %s from %s to %s", id, before[id].Score(), result.Score())
		}
	}
	for _, concern := range list {
		if !strings.Contains(concern.Title, "settings") && !strings.Contains(concern.Title, "the grader failed") {
			r.Fatalf("after pasting, the list still has %v", concern)
		}
	}
}

func (m *historyModel) drawRequest(r *rapid.T, id string) decide.Request {
	value := new(result.Points(rapid.SampledFrom([]int64{0, 1000, 4025, 10000, 10001}).Draw(r, "points")))
	request := rapid.SampledFrom([]decide.Request{
		{Adjustment: decision.Adjustment{Reviewed: true}},
		{Adjustment: decision.Adjustment{Points: value}},
		{Adjustment: decision.Adjustment{Points: value}, Bonus: true},
		{Adjustment: decision.Adjustment{Deduct: value, Note: "late"}},
		{Adjustment: decision.Adjustment{Program: termFiles[1]}},
		{Undo: true},
		{Adjustment: decision.Adjustment{Deduct: value, Note: "late"}, Undo: true},
	}).Draw(r, "request")
	request.IDs = []string{rapid.SampledFrom([]string{id, termAddresses[id]}).Draw(r, "name")}
	return request
}

// decide gives a command, which must take effect at once, or be refused without a trace.
func (m *historyModel) decide(r *rapid.T, id string, request decide.Request) {
	out, wanted, old := m.class.plan.Out, request.Adjustment, m.commands[id]
	before, _ := os.ReadFile(filepath.Join(out, "state/facts.json")) // a difference would show an error
	_, _, err := decide.Record(out, request, findTrack)
	// "A deduction is refused if it would replace points or another deduction."
	replaces := wanted.Deduct != nil && !request.Undo &&
		(old.Points != nil ||
			old.Deduct != nil && min(*old.Deduct, *wanted.Deduct) > 0 && *old.Deduct != *wanted.Deduct)
	mustRefuse := replaces || request.Undo && old.order == 0 && wanted == (decision.Adjustment{}) ||
		wanted.Points != nil && *wanted.Points > 10000 && !request.Bonus ||
		wanted.Deduct != nil && !m.ungraded[id] && (m.last[id].score == "" || m.last[id].score == string(result.JudgeError))
	mayRefuse := changes(wanted) && m.ungraded[id] || wanted.Program != "" && (len(m.files[id]) < 2 || m.last[id].files == "")
	after, _ := os.ReadFile(filepath.Join(out, "state/facts.json"))
	if errors.As(err, new(*refusal.Error)) && (mustRefuse || mayRefuse) && bytes.Equal(before, after) {
		return
	}
	if err != nil || mustRefuse {
		r.Fatalf("%+v returns %v", request, err)
	}
	if request.Undo {
		delete(m.commands, id)
		m.undone[id] = true
		m.ownScore[id] = false
	}
	if wanted != (decision.Adjustment{}) { // "A new decision changes only what you name."
		parts := m.commands[id].Adjustment
		if wanted.Points != nil || wanted.Deduct != nil {
			parts.Points, parts.Deduct, m.ownScore[id] = wanted.Points, wanted.Deduct, true
		}
		parts.Program = cmp.Or(wanted.Program, parts.Program)
		next := m.newDecision(id, parts)
		// "A deduction ends no hold", such as that of a program that was chosen for other files.
		next.quiet = old.quiet || wanted.Deduct == nil || wanted.Program != "" || parts.Program == ""
		m.commands[id] = next
	}
	book, err := grades.Read(out)
	if err != nil {
		r.Fatal(err)
	}
	if !m.ungraded[id] {
		m.checkStudent(r, attention.NeedsAttention(book.Index()), id, m.last[id])
	}
}

func (m *historyModel) submit(r *rapid.T, id string) {
	programs := []string{rapid.SampledFrom(termPrograms).Draw(r, "program")}
	if programs[0] != script(faultDirective) && rapid.IntRange(0, 2).Draw(r, "another program") == 2 {
		programs = append(programs, scriptWith("never-shrinks"))
	}
	m.withdraw(id)
	m.files[id] = programs
	for i, program := range programs {
		m.class.write(filepath.Join(termFolders[id], termFiles[i]), program)
	}
}

func (m *historyModel) withdraw(id string) {
	delete(m.files, id)
	_ = os.RemoveAll(filepath.Join(m.class.dir, termFolders[id]))
}

// change changes one fact of a student, or a setting.
func (m *historyModel) change(r *rapid.T) {
	id := rapid.SampledFrom(termStudents).Draw(r, "student")
	switch rapid.SampledFrom([]string{"status", "submit", "settings", "status", "submit", "withdraw"}).Draw(r, "change") {
	case "status":
		m.statuses[id] = rapid.SampledFrom(termStatuses).Draw(r, "status")
	case "submit":
		m.submit(r, id)
	case "settings":
		m.file.suite, m.file.namesHidden = rapid.IntRange(0, len(termSuites)-1).Draw(r, "suite"), rapid.IntRange(0, 3).Draw(r, "names hidden") == 3
	case "withdraw":
		if id != groupID { // without a submission there is no group for a decision to name
			m.withdraw(id)
		}
	}
}

// week is one step of a term: the instructor decides, facts change, and the class is graded.
func (m *historyModel) week(r *rapid.T) {
	for _, id := range termStudents {
		if rapid.Bool().Draw(r, "decide") {
			m.decide(r, id, m.drawRequest(r, id))
		}
	}
	for range rapid.IntRange(1, 2).Draw(r, "changes") {
		m.change(r)
	}
	actions := []func(*rapid.T){m.run, m.paste, m.run, m.only, m.run, m.shardAndMerge}
	actions[rapid.IntRange(0, len(actions)-1).Draw(r, "action")](r)
	if rapid.Bool().Draw(r, "grades fill") {
		m.fill(r)
	}
}

func checkHistory(t *testing.T, terms int) {
	const weeks = 8
	fresh := map[string]string{}
	checkSeeded(t, terms, func(r *rapid.T) {
		m := newHistoryModel(t, fresh)
		m.rosterHasStatus = rapid.Bool().Draw(r, "the worksheet is the roster")
		m.file.suite = rapid.SampledFrom([]int{hiddenIndex, 0}).Draw(r, "suite")
		for _, id := range termStudents {
			m.submit(r, id)
			m.statuses[id] = rapid.SampledFrom(termStatuses).Draw(r, "status")
		}
		m.run(r)
		for range weeks {
			m.week(r)
		}
	})
}

func isListed(list attention.Attention, title, id string) bool {
	return slices.ContainsFunc(list, func(one attention.Concern) bool {
		return strings.Contains(one.Title, title) && strings.Contains(fmt.Sprint(one.Entries), "("+id+")")
	})
}

func TestSampledAfterAnyHistoryAScoreIsThatOfAFreshRunOrIsListed(t *testing.T) {
	checkHistory(t, tier.Rounds(t, 1, 30))
}
