package submission

import (
	"slices"
	"testing"

	"isrgrade/grader/result"
)

func TestALineThatIsShownKeepsItsWarning(t *testing.T) {
	warning := func(line int) result.Location {
		return result.Location{File: "a.c", Line: line, Evidence: result.EvidenceWarning, Message: "odd"}
	}
	for evidence, others := range map[string][]result.Location{
		result.EvidenceEdit:  nil, // every case passes with that edit, so no other line is of interest
		result.EvidenceCrash: {warning(9)},
	} {
		shown := result.Location{File: "a.c", Line: 3, Evidence: evidence}
		all := withWarnings([]result.Location{shown}, []result.Location{warning(9), warning(3)})
		shown.Warning = "odd"
		got := bestLocations(all, false /* showFix */)
		if !slices.Equal(got, append([]result.Location{shown}, others...)) {
			t.Errorf("%s: got %+v", evidence, got)
		}
	}
}
