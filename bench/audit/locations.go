package main

import (
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"

	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
)

// auditLocations prints how often isrgrade reports the faulty line, and how often the lines that it reports are right.
func auditLocations(binary string, programs []program, wholeSet string) error {
	// The search is limited in wall time too, so each check gets two processors.
	all, err := checkAll(binary, programs, max(1, runtime.NumCPU()/2), judgeLocations)
	if err != nil {
		return err
	}
	printLocationTable(all)
	for _, j := range all {
		switch {
		case j.isCorrect() != (j.result.Verdict == result.Accepted):
			err = errors.Join(err, fmt.Errorf("%s has the verdict %s", j.name, j.result.Verdict))
		case j.isCorrect() && j.hasLocation():
			err = errors.Join(err, fmt.Errorf("%s was given a location", j.name))
		}
	}
	return errors.Join(err, checkLocationFloors(wholeSet, where(all, func(j locationJudgement) bool { return !j.isCorrect() })))
}

// checkLocationFloors applies the gates of a set, if it has any. Each language or track has a floor of its own, because the
// total would hide a search that has stopped working in just one.
func checkLocationFloors(set string, faulty []locationJudgement) (err error) {
	var groupOf func(locationJudgement) string
	switch set {
	case "languages":
		groupOf = func(j locationJudgement) string { return j.result.Language }
		lines := slices.Concat(areFaulty(faulty, result.EvidenceEdit), areFaulty(faulty, result.EvidencePartial))
		err = checkFloor("locations/languages/faulty", lines, func(is bool) bool { return is })
	case "tracks":
		groupOf = func(j locationJudgement) string { return j.track }
	default:
		return nil
	}
	groups := map[string][]locationJudgement{"found": faulty}
	for _, j := range faulty {
		groups[groupOf(j)] = append(groups[groupOf(j)], j)
	}
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		err = errors.Join(err, checkFloor("locations/"+set+"/"+name, groups[name], locationJudgement.hasFaultyLine))
	}
	return err
}

// A locationJudgement is a report whose lines are compared with the faulty ones.
type locationJudgement struct{ report }

func judgeLocations(r report, _ string) (locationJudgement, error) { return locationJudgement{r}, nil }

func (j locationJudgement) hasLocation() bool { return len(j.result.Locations) > 0 }

func (j locationJudgement) String() string {
	parts := []string{j.name, string(j.result.Verdict)}
	if !j.isCorrect() {
		parts = append(parts, fmt.Sprintf("%s at %s:%v, found: %t", j.class, j.faultyFile, j.faultyLines, j.hasFaultyLine()))
	}
	var reported []string
	for _, at := range j.result.Locations {
		reported = append(reported, fmt.Sprintf("%s:%d(%s)", at.File, at.Line, at.Evidence))
	}
	parts = append(parts, fmt.Sprint("reported ", reported))
	return fmt.Sprintf("%s | %.1f s", strings.Join(parts, " | "), j.cpu.Seconds())
}

func printLocationTable(all []locationJudgement) {
	printFound := func(title string, classes ...string) {
		group := where(all, func(j locationJudgement) bool { return slices.Contains(classes, j.class) })
		printShare(title, group, locationJudgement.hasFaultyLine)
	}
	correct := where(all, locationJudgement.isCorrect)
	faulty := where(all, func(j locationJudgement) bool { return !j.isCorrect() })

	fmt.Println()
	printFound("the faulty line is among the three reported: all slips", listedSlip, otherSlip)
	printFound("  listed slips", listedSlip)
	printFound("  other slips", otherSlip)
	printFound("  misconceptions on an existing line", misconception)
	printFound("  missing code, counting a neighbouring line", missingCode)
	printShare("  all faulty programs", faulty, locationJudgement.hasFaultyLine)
	for _, track := range tracks.IDs() {
		printShare("  in the track "+track, where(faulty, func(j locationJudgement) bool { return j.track == track }), locationJudgement.hasFaultyLine)
	}
	byLanguage := map[string][]locationJudgement{}
	for _, j := range faulty {
		byLanguage[j.result.Language] = append(byLanguage[j.result.Language], j)
	}
	for _, language := range slices.Sorted(maps.Keys(byLanguage)) {
		printShare("  in "+language, byLanguage[language], locationJudgement.hasFaultyLine)
	}
	kinds := []string{
		result.EvidenceEdit, result.EvidencePartial, result.EvidenceNeighbor,
		result.EvidenceWord, result.EvidenceWarning,
	}
	for _, evidence := range kinds {
		printShare("a line with the evidence "+evidence+" is faulty", areFaulty(faulty, evidence), func(is bool) bool { return is })
	}
	printShare("a right program gets a location", correct, locationJudgement.hasLocation)
	printMedianCPU("median CPU time of a right program", correct)
	printMedianCPU("median CPU time of a faulty program", faulty)
}

// areFaulty returns one value for each source line that a report suspects with the given kind of evidence: whether it is one
// of the known faulty lines of the program.
func areFaulty(all []locationJudgement, evidence string) []bool {
	var faulty []bool
	for _, j := range all {
		for _, at := range where(j.result.Locations, func(at result.Location) bool { return at.Evidence == evidence }) {
			faulty = append(faulty, j.isFaulty(at))
		}
	}
	return faulty
}

func printMedianCPU(title string, group []locationJudgement) {
	var seconds []float64
	for _, j := range group {
		seconds = append(seconds, j.cpu.Seconds())
	}
	slices.Sort(seconds)
	if n := len(seconds); n > 0 {
		printRow(title, fmt.Sprintf("%.1f s", (seconds[(n-1)/2]+seconds[n/2])/2))
	}
}
