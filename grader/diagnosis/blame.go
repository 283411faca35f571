package diagnosis

import "strings"

// blame looks at the first line of each run at which the program's output differs from what the hypothesis
// predicts. If the same output field is nearly always the only wrong one in those lines, blame returns its
// name, and otherwise "". The program evidently computes that field by a rule that the hypothesis lacks, so
// the field is poor evidence for or against a mistake.
func blame(weighings []weighing) string {
	wrong, alone := 0, map[string]int{}
	for _, w := range weighings {
		if w.same >= len(w.lines) || w.same >= len(w.run.Printed) {
			continue
		}
		wrong++
		alone[onlyDifferingField(w.textAt(w.same), w.run.Printed[w.same])]++
	}
	for field, times := range alone {
		if times >= tuning.minBlamed && 100*times >= tuning.blamedPercent*wrong {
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
