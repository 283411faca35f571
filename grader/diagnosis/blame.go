package diagnosis

import "strings"

// blame returns the field that is nearly always the only wrong one where the program first diverges
// from the hypothesis, or "". Such a field follows an unknown rule, so it is poor evidence.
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
