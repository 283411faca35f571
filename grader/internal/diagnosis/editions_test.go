package diagnosis

import (
	"fmt"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/faults"
	"isrgrade/reference"
)

// wrongPrograms returns a program for each fault of our sets, by its name: every form of the catalogue's mistakes and
// of the decoys, the tuning and held-out faults, and the coupled faults.
func wrongPrograms(exercise *gen.Exercise) map[string]reference.Simulator {
	all := map[string]reference.Simulator{}
	for entry, variants := range exercise.Variants {
		for variant := range variants + exercise.Altered[entry] {
			name := fmt.Sprintf("variant %d of entry %d (%s)", variant, entry, exercise.Metadata(entry).ID)
			all[name] = exercise.NewSimulator(reference.Mutation{Entry: entry, Variant: variant})
		}
	}
	for _, fault := range slices.Concat(faults.Of(exercise), faults.Coupled(exercise)) {
		all[fault.Name] = fault.Simulator()
	}
	return all
}

// tracesOfEditions returns the cases of the newest edition in a dialect, and those of all older ones.
func tracesOfEditions(t *testing.T, track cases.Track, dialectName string) (newest, older []*cases.Trace) {
	for n := 1; n <= cases.NewestEdition; n++ {
		edition, err := dialect.Open(track.InEdition(n), dialectName)
		if err != nil {
			t.Fatal(err)
		}
		older = append(older, newest...)
		newest = slices.Collect(tracktest.TracesOf(tracktest.BuiltIn(t, &edition)))
	}
	return newest, older
}

func checkLosesNoFault(t *testing.T, exercise *gen.Exercise, newest, others []*cases.Trace) {
	right, exposed := exercise.NewSimulator(), 0
	for name, program := range wrongPrograms(exercise) {
		if faults.Differ(program, right, newest) {
			exposed++
		} else if faults.Differ(program, right, others) {
			t.Errorf("no case of the newest edition exposes this fault: %s", name)
		}
	}
	if exposed < len(exercise.Catalogue) {
		t.Errorf("the cases expose only %d faults", exposed)
	}
}

// The wide traces are left out, because they expose only faults that depend on size. If a new fault or a new unscored
// trace fails this test, the gap is one for the next edition, since a released one never changes.
func TestTheNewestEditionLosesNoFault(t *testing.T) {
	t.Parallel()
	for _, exercise := range tracks.Exercises() {
		t.Run(exercise.ID, func(t *testing.T) {
			t.Parallel()
			newest, others := tracesOfEditions(t, exercise.Track, reference.Handout)
			unscored, err := unscoredCases(&exercise, false)
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range unscored {
				others = append(others, c.Trace)
			}
			checkLosesNoFault(t, &exercise, newest, others)
		})
	}
}

// The course's dialect has no long cases, so it is compared only with its older editions.
func TestTheNewestEditionLosesNoFaultInTheCoursesDialect(t *testing.T) {
	t.Parallel()
	exercise, _ := tracks.Find("isr")
	newest, older := tracesOfEditions(t, exercise.Track, dialect.Course)
	checkLosesNoFault(t, &exercise, newest, older)
	if slices.ContainsFunc(newest, func(trace *cases.Trace) bool { return len(trace.Steps) > 30 }) {
		t.Error("the dialect has a long case")
	}
}
