package portability

import (
	"path/filepath"
	"slices"
	"strings"
)

// IsOtherLanguage reports whether a file is named like a program in a well-known language that has no row in the table
// of languages.
func IsOtherLanguage(name string) bool {
	const wellKnown = ".ipynb .jar .hs .ml .ex .exs .erl .scala .swift .clj .lisp .rkt .r .jl .dart .zig .nim .fs .f90 " +
		".pas .groovy .m .ps1"
	return slices.Contains(strings.Fields(wellKnown), strings.ToLower(filepath.Ext(name)))
}
