package class

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/report/attention"
)

// BenchmarkRows runs batch, decide and fill on a gradebook of 2,000 rows and on one of 20,000, under a late rule. It
// reports how much longer each takes for the second. That is about 10 if the time is linear.
func BenchmarkRows(b *testing.B) {
	for b.Loop() {
		small, large := timesOfRows(b, 2_000), timesOfRows(b, 20_000)
		for command := range small {
			b.ReportMetric(float64(large[command])/float64(small[command]), command+"-times-as-long")
		}
	}
}

// timesOfRows returns the time of each command for a gradebook in which every 20th student has handed in.
func timesOfRows(b *testing.B, count int) map[string]time.Duration {
	files := map[string]string{}
	gradebook := []byte("Student,ID,SIS Login ID,Section,Lab (11)\n    Points Possible,,,,100.00\n")
	for id := 1000; id < 1000+count; id++ {
		name := strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprint(id))
		gradebook = fmt.Appendf(gradebook, "\"Example, %s\",%d,u%[2]d,A,\n", name, id)
		if id%20 == 0 {
			files[fmt.Sprintf("example%s_%d_%[2]d_leader.sh", name, id)] = scriptWith()
		}
	}
	c := newClassroom(b, files)
	c.plan.Late = lateRule{percent: 10}.setting()
	times := map[string]time.Duration{}
	timed := func(command string, run func() error) {
		started := time.Now()
		if err := run(); err != nil {
			b.Fatal(err)
		}
		times[command] = time.Since(started)
	}
	timed("batch", func() error {
		found, err := collect.Find(c.dir, nil)
		roster, rosterErr := collect.ParseRoster("grades.csv", gradebook)
		if err := errors.Join(err, rosterErr); err != nil {
			return err
		}
		c.plan.Submissions, c.plan.Folder = found.Submissions, found.Folder
		c.plan.Roster, c.plan.Gaps = roster, roster.Join(found.Submissions)
		_, err = batch.Run(b.Context(), c.plan)
		return err
	})
	timed("fill", func() error {
		book, err := grades.Read(c.plan.Out)
		term := moodleTerm{b, book}
		term.fill(gradebook, sheetroute.Options{})
		attention.AfterFilling(term.book.Index())
		return err
	})
	timed("decide", func() error {
		_, _, err := decide.Record(c.plan.Out, setPoints("1000", 0), findTrack)
		return err
	})
	return times
}
