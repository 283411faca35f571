package wording

import (
	"fmt"
	"strings"

	"isrgrade/internal/textfmt"
)

// YAMLString returns text as a double-quoted YAML scalar, with invisible characters escaped.
func YAMLString(text string) string {
	var quoted strings.Builder
	for _, r := range textfmt.VisibleBytes(text) {
		switch {
		case r == '"' || r == '\\':
			quoted.WriteString(`\` + string(r))
		case textfmt.IsVisible(r):
			quoted.WriteRune(r)
		case r > 0xffff:
			fmt.Fprintf(&quoted, `\U%08x`, r)
		default:
			fmt.Fprintf(&quoted, `\u%04x`, r)
		}
	}
	return `"` + quoted.String() + `"`
}
