package class

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/metrics"
	"testing"
	"time"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
)

// BenchmarkClass grades classes of distinct programs with fakeRunner, and reports the peak
// live heap after a submission, which must not grow with the class. Run it with -benchtime 1x.
func BenchmarkClass(b *testing.B) {
	for _, count := range []int{100, 1_000, 10_000} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			files := map[string]string{}
			for i := range count {
				files[fmt.Sprintf("s%05d.sh", i)] = scriptWith() + fmt.Sprintf("# %d\n", i)
			}
			s := newClassroom(b, files)
			var peak uint64
			s.plan.Watch.Graded = func(assessment.Assessment) { peak = max(peak, liveHeap()) }
			for b.Loop() {
				s.plan.Regrade = true
				s.run()
			}
			b.ReportMetric(float64(peak)/(1<<20), "MiB-live")
		})
	}
}

// BenchmarkUnchangedClass measures a run that has nothing to grade.
func BenchmarkUnchangedClass(b *testing.B) {
	files := map[string]string{}
	for i := range 1_000 {
		files[fmt.Sprintf("s%05d.sh", i)] = scriptWith() + fmt.Sprintf("# %d\n", i)
	}
	s := newClassroom(b, files)
	s.run()
	for b.Loop() {
		s.run()
	}
}

// liveHeap returns the number of live bytes after the last garbage collection.
func liveHeap() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// BenchmarkDecide measures a decision in a class of 600, and reports its time as a fraction of that which a decision takes
// if every page must be rendered.
func BenchmarkDecide(b *testing.B) {
	files := map[string]string{}
	for i := range 600 {
		files[fmt.Sprintf("s%03d.sh", i)] = scriptWith("shrink-at-limit")
	}
	s := newClassroom(b, files)
	s.run()
	if err := os.RemoveAll(filepath.Join(s.plan.Out, folder.PageFolder)); err != nil {
		b.Fatal(err)
	}
	started := time.Now()
	s.decide(setPoints("s000", 0))
	everyPage := time.Since(started)
	for points := result.Points(1); b.Loop(); points++ {
		s.decide(setPoints("s000", points))
	}
	b.ReportMetric(float64(b.Elapsed())/float64(b.N)/float64(everyPage), "of-every-page")
}

// BenchmarkMissingStudents accepts all the missing students of a roster, and reports how much longer each takes in a
// roster that is eight times as long. That is about 1 if the time is linear.
func BenchmarkMissingStudents(b *testing.B) {
	timeOfEach := func(count int) float64 {
		s := newClassroom(b, map[string]string{"ada.sh": scriptWith()})
		roster, request := []byte("id\nada\n"), decide.Request{}
		request.Adjustment.Reviewed = true
		for i := range count {
			request.IDs = append(request.IDs, fmt.Sprint("student", i))
			roster = fmt.Appendln(roster, request.IDs[i])
		}
		found, err := collect.Find(s.dir, nil)
		if s.plan.Roster, _ = collect.ParseRoster("roster.csv", roster); err != nil || s.plan.Roster == nil {
			b.Fatalf("no class or roster: %v", err)
		}
		s.plan.Gaps = s.plan.Roster.Join(found.Submissions)
		s.run()
		started := time.Now()
		s.decide(request)
		s.run()
		return float64(time.Since(started)) / float64(count)
	}
	for b.Loop() {
		b.ReportMetric(timeOfEach(4000)/timeOfEach(500), "times-as-long")
	}
}
