package reference

// maxColumns is the preferred maximum width of a line of an explanation.
const maxColumns = 78

// Fold formats a reason and its effect on one line, or on two if they do not fit.
func Fold(reason, effect string) []string {
	line := reason + ": " + effect
	if len(line) <= maxColumns {
		return []string{line}
	}
	return []string{reason + ":", "    " + effect}
}
