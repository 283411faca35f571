package diagnosis_test

import (
	"math/rand/v2"
	"runtime"
	"testing"

	"golang.org/x/sync/errgroup"

	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/mistakesearch"
)

// classSize is how many submissions BenchmarkClassOverhead has.
const classSize = 1000

// BenchmarkClassOverhead measures the cost of grading a class, excluding process runs. Like a
// batch, it shares one suite among GOMAXPROCS goroutines. A third of the simulated programs are
// correct; the others have one to three random mistakes.
func BenchmarkClassOverhead(b *testing.B) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		suite, err := grader.NewSuite(gradertest.Exercise(), grader.StageParts(&gradertest.Exercise().Track, found))
		if err != nil {
			b.Fatal(err)
		}
		shared := &testSuite{Suite: suite, exercise: gradertest.Exercise()}
		gradeClass(b, shared, classOf(shared))
	}
	b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N*classSize), "ms/submission")
}

func classOf(suite *testSuite) []mistakesearch.Hypothesis {
	random := rand.New(rand.NewPCG(1, 7))
	class := make([]mistakesearch.Hypothesis, classSize)
	for i := range class {
		if i%3 > 0 {
			class[i] = randomHypothesis(random, suite, 1+random.IntN(3))
		}
	}
	return class
}

func gradeClass(b *testing.B, suite *testSuite, class []mistakesearch.Hypothesis) {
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
