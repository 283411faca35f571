package e2e

import (
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/ranking"
	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/tier"
)

// afterRecipe follows a recipe of cases.md in a new assignment, with the given stage in place of the page's. It returns
// what the recipe and the matrix printed, and by how many points each main mistake has moved.
func afterRecipe(t *testing.T, track *cases.Track, heading, stage string) (printed string, moved map[string]float64) {
	dir := t.TempDir()
	runCommand(t, dir, "isrgrade init --track "+track.ID+" && "+enableExtra)
	recipe := strings.ReplaceAll(sectionOf(t, "docs/instructors/cases.md", heading), "5-rejoin", stage)
	printed = followSection(t, dir, recipe)
	matrix := runCommand(t, dir, "isrgrade cases matrix --config grading.yaml")
	moved = map[string]float64{}
	rows := regexp.MustCompile(`(?m)^  (?:.* )?([a-z]\S+) +([\d.]+) +([\d.]+)$`)
	for _, row := range rows.FindAllStringSubmatch(matrix, -1) {
		now, _ := strconv.ParseFloat(row[2], 64)
		before, _ := strconv.ParseFloat(row[3], 64)
		moved[row[1]] = now - before
	}
	if len(moved) != ranking.Main || strings.Contains(matrix, "no reply") {
		t.Fatalf("want a row for each main mistake, and a reply in each case:\n%s", matrix)
	}
	return printed + strings.Join(strings.Fields(matrix), " "), moved
}

// failsWholeStage reports whether a mistake fails every built-in case of its stage.
func failsWholeStage(t *testing.T, track *cases.Track, id string) bool {
	all, err := new(track.InEdition(cases.NewestEdition)).BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	entry := track.Find(id)
	for i, exposed := range gen.Matrix(track.Model, all).Exposed[entry] {
		if !exposed && all[i].Stage == track.Catalogue[entry].Stage {
			return false
		}
	}
	return true
}

// The integration tier takes isr, and one of its topics.
func TestIntegrationEachRecipeForCasesKeepsItsPromise(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, track := range tier.Size(tracks.All()[:1], tracks.All()) {
		t.Run(track.ID+"/variations", func(t *testing.T) {
			t.Parallel()
			_, moved := afterRecipe(t, &track, "More cases, and the same rubric", "")
			for id, points := range moved {
				if math.Abs(points) > 1 {
					t.Errorf("%s moves by %.2f points", id, points)
				}
			}
		})
		t.Run(track.ID+"/random", func(t *testing.T) {
			t.Parallel()
			printed, _ := afterRecipe(t, &track, "Long random cases", "")
			worth := regexp.MustCompile(`([\d.]+) of the 100 points, and their hidden variations are worth ([\d.]+)`)
			found := worth.FindAllStringSubmatch(printed, -1)
			if len(found) != 2 { // from gen and from the matrix
				t.Fatalf("got %s", printed)
			}
			for _, match := range found {
				visible, _ := strconv.ParseFloat(match[1], 64)
				hidden, _ := strconv.ParseFloat(match[2], 64)
				if math.Abs(visible+hidden-100*11.0/111) > 0.05 {
					t.Errorf("want 11 of 111 parts in all, got %s", match[0])
				}
			}
		})
		for _, stage := range tier.Size(track.Stages[4:5], track.Stages) {
			t.Run(track.ID+"/"+stage.ID, func(t *testing.T) {
				t.Parallel()
				checkTopic(t, &track, stage.ID)
			})
		}
	}
}

func checkTopic(t *testing.T, track *cases.Track, stage string) {
	_, moved := afterRecipe(t, track, "Cases for one topic", stage)
	for _, mistake := range ranking.Of(track)[:ranking.Main] {
		id := cmp.Or(mistake.Form, mistake.ID)
		isException := id == "equality-to-stay" && stage == "1-log" // it fails nearly everything, and moves by 3.5
		switch points := moved[id]; {
		case mistake.Stage == stage && points >= 0 && !failsWholeStage(t, track, id):
			t.Errorf("%s is of this topic, and moves by %+.2f points", id, points)
		case mistake.Stage != stage && math.Abs(points) > 3 && !isException:
			t.Errorf("%s is of another topic, and moves by %+.2f points", id, points)
		}
	}
}
