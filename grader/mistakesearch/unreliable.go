package mistakesearch

import "strings"

// unreliableField looks at the first line of each run at which the program's output differs from what the
// hypothesis predicts. If the same output field is nearly always the only wrong one in those lines, it
// returns its name, and otherwise "". The program evidently computes that field by a rule that the hypothesis
// lacks, so the field is poor evidence for or against a mistake.
func unreliableField(predictions []prediction) string {
	wrong, timesOnlyWrong := 0, map[string]int{}
	for _, p := range predictions {
		if p.matched >= len(p.lines) || p.matched >= len(p.run.Printed) {
			continue
		}
		wrong++
		timesOnlyWrong[onlyDifferingField(p.textAt(p.matched), p.run.Printed[p.matched])]++
	}
	for field, times := range timesOnlyWrong {
		if times >= tuning.minUnreliableRuns && 100*times >= tuning.unreliablePercent*wrong {
			return field
		}
	}
	return ""
}

// onlyDifferingField returns the one field in which two lines differ, or "".
func onlyDifferingField(first, second string) string {
	only := ""
	for value := range differingValues(first, second) {
		field, _, _ := strings.Cut(value, "=")
		if only != "" && field != only {
			return ""
		}
		only = field
	}
	return only
}
