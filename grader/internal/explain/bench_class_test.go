package grader

import (
	"math/rand/v2"
	"runtime"
	"testing"

	"golang.org/x/sync/errgroup"

	"isrgrade/grader/diagnosis"
)

// classSize is how many submissions BenchmarkClassOverhead has.
const classSize = 1000

// BenchmarkClassOverhead measures the cost of grading a class, excluding process runs. Like a
// batch, it shares one suite among GOMAXPROCS goroutines. A third of the simulated programs are
// correct; the others have one to three random mistakes.
func BenchmarkClassOverhead(b *testing.B) {
	found, err := theExercise().BuiltIn()
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		suite, err := NewSuite(theExercise(), StageParts(&theExercise().Track, found))
		if err != nil {
			b.Fatal(err)
		}
		gradeClass(b, suite, classOf(suite))
	}
	b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N*classSize), "ms/submission")
}

func classOf(suite *Suite) []diagnosis.Hypothesis {
	random := rand.New(rand.NewPCG(1, 7))
	class := make([]diagnosis.Hypothesis, classSize)
	for i := range class {
		if i%3 > 0 {
			class[i] = randomHypothesis(random, suite, 1+random.IntN(3))
		}
	}
	return class
}

func gradeClass(b *testing.B, suite *Suite, class []diagnosis.Hypothesis) {
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, hypothesis := range class {
		group.Go(func() error {
			gradeHypothesis(b, suite, hypothesis)
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		b.Fatal(err)
	}
}
