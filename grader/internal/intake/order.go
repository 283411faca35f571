package intake

import (
	"cmp"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// IDOrder returns a comparison that orders ids as people do: student2 before student10,
// ada before Zoë. Ids that people see no order in are ordered as texts. It is for one
// goroutine alone.
func IDOrder() func(a, b string) int {
	collator := collate.New(language.Und, collate.Numeric)
	return func(a, b string) int { return cmp.Or(collator.CompareString(a, b), strings.Compare(a, b)) }
}
