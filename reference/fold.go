package reference

// maxColumns is the width above which [Fold] splits one step of the explanation of a command into two lines.
const maxColumns = 78

// Fold formats one step of the explanation of a command as "reason: effect". If that is wider than maxColumns, it
// returns two lines, with the effect indented on the second.
func Fold(reason, effect string) []string {
	line := reason + ": " + effect
	if len(line) <= maxColumns {
		return []string{line}
	}
	return []string{reason + ":", "    " + effect}
}
