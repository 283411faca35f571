package decision

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"isrgrade/grader/internal/admin/students"
	"isrgrade/internal/tabletest"
)

func TestTheSameDecisionInTwoFoldersSettlesTheEntriesOfBoth(t *testing.T) {
	s := new(adaTest)
	var theirs Facts
	row := tabletest.New(t, func() {
		s.reset()
		s.decide(accept)()
		theirs = Facts{Files: "1", Score: "0", Entries: []string{"flaky"}}
	}, func() bool {
		r := Record{Kind: Commanded, Student: students.Student{ID: "ada"}, Set: accept, Facts: theirs}
		r.Time = time.Unix(1, 0)
		s.MergeCommands(Source{Store: Store{Log: []Record{r}}.Clone()}, nil, Stamp{})
		return slices.Contains(s.Commands["ada"].Facts.Entries, "flaky")
	})
	row("the same files and score", true)
	row("other files", false, func() { theirs.Files = "2" })
	row("another score", false, func() { theirs.Score = "50" })
}

func TestAnOverrideFromAFolderWithItsOwnLog(t *testing.T) {
	s, other := new(adaTest), new(adaTest)
	var ours, lastMerged Override
	row := tabletest.New(t, func() {
		s.reset()
		other.reset()
		ours, lastMerged = give85, give85
	}, func() string {
		merged := s.MergeOverride("ada", ours, other.run.Overrides["ada"], lastMerged, Source{Store: other.Store}, Stamp{})
		return fmt.Sprint(merged, merged.Key, ", conflicts ", len(s.Conflicts["ada"]), ", records ", len(s.History["ada"]))
	})
	named := func(o Override) Override { o.Key = " for Ada"; return o }
	row("it was graded anew with an edited file", "10 deducted, conflicts 0, records 1", other.write(deduct10))
	row("it added its own", "score set to 85, conflicts 1, records 1", other.batch, other.write(named(deduct10)))
	row("it added the same", "score set to 85, conflicts 0, records 1", other.batch, other.write(give85))
	row("it has no result yet", "score set to 85, conflicts 1, records 0", func() { other.run.Overrides["ada"] = note })
	row("it changed the key", "score set to 85 for Ada, conflicts 0, records 1", other.write(named(give85)))
	row("we did", "score set to 85 for Ada, conflicts 0, records 1", other.write(give85), func() { ours = named(ours) })
}

func TestAMergeLeavesOnlyOneDecisionOnTheGrade(t *testing.T) {
	s := new(adaTest)
	var merged Override
	row := tabletest.New(t, func() { s.reset(); merged = deduct10 }, func() string {
		kept := s.KeepOneGrade("ada", s.Commands["ada"], note, merged, Source{Name: "copy"}, Stamp{})
		return s.DescribeConflicts("ada", kept)
	})
	row("both change the grade", "score set to 85 here, but the override 10 points deducted in copy", s.decide(give85))
	row("the command only accepts", "", s.decide(accept))
	row("the override is only a note", "", s.decide(give85), func() { merged = note })
}
