package hold

import (
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// adasSubmissions is the entry about a student who has handed in both ada and ada-2.
func adasSubmissions(id string) decision.Entry {
	return decision.OneOfSeveral(id, []string{"ada", "ada-2"})
}

func classWithTwoOfAda() ClassFacts {
	var class ClassFacts
	for _, id := range []string{"ada", "ada-2", "ben"} {
		class.Summaries = append(
			class.Summaries,
			summary.Summary{ID: id, Program: id + ".c", Score: 8000, MaxScore: 10000},
		)
	}
	class.Notices.Sheets.SheetEntries = []decision.Entry{adasSubmissions("ada"), adasSubmissions("ada-2")}
	class.Notices.Decisions = map[string]decision.Decision{}
	return class
}

func acceptsAt(id string, hour int) func(*ClassFacts) {
	return func(class *ClassFacts) {
		seen := decision.Facts{SheetEntries: []string{adasSubmissions(id).Key()}}
		class.Notices.Decisions[id] = decision.Decision{Seen: seen, ChosenAt: atHour(hour)}
	}
}

func arrivesAt(id string, hour int) func(*ClassFacts) {
	return func(class *ClassFacts) { class.Notices.Arrived = decision.Arrivals{id: atHour(hour)} }
}

func atHour(hour int) time.Time { return time.Date(2027, time.January, 1, hour, 0, 0, 0, time.UTC) }

func TestWhichOfAStudentsSubmissionsCounts(t *testing.T) {
	type steps = []func(*ClassFacts)
	setsPoints := func(class *ClassFacts) { class.Summaries[0].PointsSet = true }
	hasNoFiles := func(class *ClassFacts) { class.Summaries[0].Program = "" }
	wasMatched := func(class *ClassFacts) {
		class.Notices.Decisions["ada"] = decision.Decision{
			Seen: decision.Facts{Entries: []string{string(decision.KindMatch)}},
		}
	}
	isGone := func(class *ClassFacts) { class.Summaries = class.Summaries[1:] }
	isUngraded := func(class *ClassFacts) { class.Notices.WithoutResult = []string{"ada"} }
	acceptedInOldRelease := func(class *ClassFacts) {
		seen := decision.Facts{Entries: []string{"several: ada, ada-2"}}
		class.Notices.Decisions["ada"] = decision.Decision{Seen: seen, ChosenAt: atHour(2)}
	}
	isRescored := func(class *ClassFacts) {
		decided := class.Notices.Decisions["ada-2"]
		decided.Now.Score = "50"
		class.Notices.Decisions["ada-2"] = decided
	}
	for _, test := range []struct {
		name   string
		steps  steps
		counts string
		isOpen bool
	}{
		{"nothing is decided", nil, "", true},
		{"one is accepted", steps{acceptsAt("ada", 2)}, "ada", false},
		{"the other is accepted later", steps{acceptsAt("ada", 2), acceptsAt("ada-2", 3)}, "ada-2", false},
		{"and its score changes", steps{acceptsAt("ada", 2), acceptsAt("ada-2", 3), isRescored}, "", true},
		{"release 2.0.0 has accepted the entry", steps{acceptedInOldRelease}, "", true},
		{"one command accepts both", steps{acceptsAt("ada", 2), acceptsAt("ada-2", 2)}, "", true},
		{"the other arrives later", steps{acceptsAt("ada", 2), arrivesAt("ada-2", 3)}, "", true},
		{"the accepted one is downloaded again", steps{acceptsAt("ada", 2), arrivesAt("ada", 3)}, "ada", false},
		{"one gets points", steps{setsPoints}, "ada", false},
		{"the other is accepted after that", steps{setsPoints, acceptsAt("ada-2", 3)}, "ada-2", false},
		{"the points were for a missing submission", steps{setsPoints, hasNoFiles}, "ada", true},
		{"and the match was checked", steps{setsPoints, hasNoFiles, wasMatched}, "ada", false},
		{"one is gone", steps{isGone}, "", false},
		{"the accepted one is not graded yet", steps{acceptsAt("ada", 2), isGone, isUngraded}, "", true},
	} {
		t.Run(test.name, func(t *testing.T) {
			class := classWithTwoOfAda()
			for _, step := range test.steps {
				step(&class)
			}
			counts, isOpen := "", false
			for _, r := range class.Records() {
				if r.Displaces != nil || r.Result != nil && r.Result.PointsSet && r.DisplacedBy == "" {
					counts += r.ID
				}
				isOpen = isOpen || r.ID == "ada-2" && r.Hold() != nil
			}
			if counts != test.counts || isOpen != test.isOpen {
				t.Errorf("%q counts, and ada-2 is held: %t", counts, isOpen)
			}
		})
	}
}

func TestAGroupsSubmissionStillCountsIfAMembersOwnIsChosen(t *testing.T) {
	for name, group := range map[string]func(*ClassFacts){
		"the download names the members": func(class *ClassFacts) {
			class.Notices.Members = map[string][]students.Member{"ada-2": make([]students.Member, 2)}
		},
		"a sheet has a row for each": func(class *ClassFacts) {
			class.Notices.Sheets.Rows = uploaded.Rows{{ID: "ada-2"},
				{ID: "ada-2"}}
		},
	} {
		class := classWithTwoOfAda()
		acceptsAt("ada", 2)(&class)
		group(&class)
		for _, r := range class.Records() {
			if r.DisplacedBy != "" {
				t.Errorf("%s: %s does not count", name, r.ID)
			}
		}
	}
}

func TestTwoRowsMakeAGroupOnlyIfTheyAreOfTwoStudents(t *testing.T) {
	for second, want := range map[string]bool{"ada": false, "ben": true} {
		r := Record{Rows: uploaded.Rows{{Keys: []string{"ada"}}, {Keys: []string{second}}}}
		if got := r.isGroup(); got != want {
			t.Errorf("ada and %s are a group: %t", second, got)
		}
	}
}

func TestOnlyASubmissionWithAResultInThisFolderDisplacesAnother(t *testing.T) {
	otherShard := manifest.Shard{Index: 1, Count: 2}
	if otherShard.Has("ada") {
		otherShard.Index = 2
	}
	for _, test := range []struct {
		name string
		run  manifest.Manifest
		want string
	}{
		{"it is graded", manifest.Manifest{}, "ada"},
		{"--only has left it out", manifest.Manifest{Ungraded: []string{"ada"}}, ""},
		{"another shard has it", manifest.Manifest{Shard: otherShard}, ""},
	} {
		test.run.Submissions = []students.Student{{ID: "ada", Program: "a.c"}, {ID: "ada-2", Program: "b.c"}}
		store := decision.Store{}.Clone()
		store.SheetEntries = []decision.Entry{adasSubmissions("ada"), adasSubmissions("ada-2")}
		store.Add(decision.Record{
			Kind: decision.Commanded, Student: test.run.Submissions[0],
			Adjustment: decision.Adjustment{Points: new(result.Points(8500))},
		})
		if got := Displaced(test.run, store)["ada-2"]; got != test.want {
			t.Errorf("%s: %q counts in place of ada-2", test.name, got)
		}
	}
}

func TestWhenASubmissionThatNamesAStudentIsSomebodyElses(t *testing.T) {
	decided := func(isAccepted bool, key string) *Record {
		seen := decision.Facts{Entries: []string{key}}
		if !isAccepted {
			seen.Unanswered = seen.Entries
		}
		return &Record{Decision: &decision.Decision{Seen: seen}}
	}
	for _, test := range []struct {
		name   string
		record *Record
		want   bool
	}{
		{"nothing is known of it", new(Record), false},
		{"it has its own row", &Record{Rows: uploaded.Rows{{}}}, true},
		{"it is left out of the roster", decided(true, decision.KeyNotInRoster), true},
		{"it is left out of the sheet", decided(true, decision.KeyNotInSheet), true},
		{"a copy of the results says that it is decided", &Record{Result: &summary.Summary{IsDecided: true}}, true},
		{"only its zero is accepted", decided(true, decision.KeyZero), false},
		{"it only has a deduction", decided(false, decision.KeyNotInRoster), false},
	} {
		if got := test.record.isSomebodyElses(); got != test.want {
			t.Errorf("%s: got %t", test.name, got)
		}
	}
}

func TestWhenFilesThatNoRunHasGradedAreAskedAbout(t *testing.T) {
	acceptedDespite := func(digest string) uploaded.Rows {
		return uploaded.Rows{{Accepted: &uploaded.Acceptance{Ungraded: digest}}}
	}
	for _, test := range []struct {
		name, graded string
		kind         decision.EntryKind
		rows         uploaded.Rows
		want         int
	}{
		{"they are new", "old", decision.KindUngraded, uploaded.Rows{{}}, 1},
		{"they have been graded since", "new", decision.KindUngraded, nil, 0},
		{"the row is accepted despite them", "old", decision.KindUngraded, acceptedDespite("new"), 0},
		{"it was accepted before they came", "old", decision.KindUngraded, acceptedDespite(""), 1},
		{"another kind of entry has that detail", "new", decision.KindNamed, nil, 1},
	} {
		r := Record{Facts: decision.Facts{Files: test.graded}, Rows: test.rows}
		r.Entries = []decision.Entry{{Kind: test.kind, Detail: "new"}, {Kind: decision.KindMatch, Detail: "other"}}
		got := r.otherWork()
		if len(got) != test.want || r.ungradedWork() != "new" {
			t.Errorf("%s: asks %+v about the work %q", test.name, got, r.ungradedWork())
		}
	}
}

func TestOnlyItsOwnKindOfAnswerRemovesAnEntryAboutOtherWork(t *testing.T) {
	for _, test := range []struct {
		name  string
		entry decision.Entry
	}{
		{"a choice among submissions", decision.Entry{Kind: decision.KindMatch, Submissions: []string{"ada", "ada-2"}}},
		{"a row of the submission's own", decision.Entry{Kind: decision.KindMatch, Detail: "ben"}},
	} {
		class := classWithTwoOfAda()
		class.Summaries[0].PointsSet = true
		test.entry.ID = "ada"
		class.Notices.Sheets.SheetEntries = []decision.Entry{test.entry}
		class.Notices.Sheets.Rows = uploaded.Rows{{ID: "ben"}}
		for _, r := range class.Records() {
			if r.ID == "ada" && len(r.Entries) != 1 {
				t.Errorf("%s has removed a doubtful match", test.name)
			}
		}
	}
}

func TestNobodyIsHeldForASubmissionThatHasLeftNoRecord(t *testing.T) {
	for _, accepted := range []string{"ada", "ben"} {
		class := classWithTwoOfAda()
		acceptsAt(accepted, 2)(&class)
		class.Summaries = slices.Delete(class.Summaries, 1, 2)
		class.Notices.Sheets.SheetEntries = []decision.Entry{adasSubmissions("ada")}
		if got := class.Records()[0].Hold(); got != nil {
			t.Errorf("after %s was accepted, ada is held: %s", accepted, got[0].Kind)
		}
	}
}

func TestAGroupDoesNotTakeTheNameOfTheOnlyMemberInASheet(t *testing.T) {
	class := ClassFacts{Summaries: []summary.Summary{{ID: "red", Name: "Team Red", Program: "red.c"}}}
	class.Notices.Members = map[string][]students.Member{"red": make([]students.Member, 2)}
	class.Notices.Sheets.Rows = uploaded.Rows{{ID: "red", Name: "Ada Ash"}}
	if got := class.Records()[0].Name; got != "Team Red" {
		t.Errorf("got the name %q", got)
	}
}
