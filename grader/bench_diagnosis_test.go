package grader

import (
	"context"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"isrgrade/runner"
)

// timedRunner adds up how long a program takes.
type timedRunner struct {
	runner.Runner
	took time.Duration
}

func (r *timedRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	defer func(start time.Time) { r.took += time.Since(start) }(time.Now())
	return r.Runner.Run(ctx, spec, input, limits)
}

// What grading costs besides the runs, for programs like those of the table of precision and
// recall. With -cpu 1 the times are CPU times.
func BenchmarkRandomProgramsBesidesTheirRuns(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // as the command does
	lesson := faultsOfEveryTrack(b)[0]
	var faults []unknownFault
	for _, list := range lesson.lists {
		faults = append(faults, list.faults...)
	}
	b.Run("OneToFiveMistakes", func(b *testing.B) {
		benchmarkPrograms(b, lesson.suite, slices.Repeat([]unknownFault{noFault(lesson.suite)}, len(faults)), 1, 5)
	})
	b.Run("UpToThreeBesideAnUnknownFault", func(b *testing.B) { benchmarkPrograms(b, lesson.suite, faults, 0, 3) })
}

// benchmarkPrograms grades one program for each fault, with so many mistakes beside it.
func benchmarkPrograms(b *testing.B, suite *Suite, faults []unknownFault, least, most int) {
	random := rand.New(rand.NewPCG(measureSeed(), 8))
	var all []float64 // ms
	sum, answering := 0.0, 0.0
	for b.Loop() {
		for i, one := range faults {
			set := randomSet(random, suite.known.track(), least+i%(most-least+1), func(entry int) bool { return one.leaves(suite.exercise.Words(entry)) })
			program, start := &timedRunner{Runner: &modelRunner{one.exercise, one.with(set)}}, time.Now()
			gradeProgram(b, suite, program)
			ms := (time.Since(start) - program.took).Seconds() * 1000
			all, sum = append(all, ms), sum+ms
			answering += program.took.Seconds() * 1000
		}
	}
	slices.Sort(all)
	b.ReportMetric(sum/answering, "times-answering") // which the machine's load does not change
	b.ReportMetric(sum/float64(len(all)), "ms-mean")
	b.ReportMetric(all[len(all)/2], "ms-median")
	b.ReportMetric(all[len(all)*9/10], "ms-p90")
	b.ReportMetric(all[len(all)-1], "ms-max")
}
