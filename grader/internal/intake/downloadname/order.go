package downloadname

import (
	"cmp"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// IDOrder returns a function that compares ids in natural order: student2 before student10, ada
// before Zoë. Ties are broken by bytes. The function is not safe for concurrent use.
func IDOrder() func(a, b string) int {
	collator := collate.New(language.Und, collate.Numeric)
	return func(a, b string) int { return cmp.Or(collator.CompareString(a, b), strings.Compare(a, b)) }
}
