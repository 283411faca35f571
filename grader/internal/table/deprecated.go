package table

import "isrgrade/internal/inputfile"

// FirstNoText returns the index of the first byte that is invalid UTF-8 or NUL, or -1.
//
// Deprecated: It has nothing to do with tables. Use utf8.Valid.
func FirstNoText(text []byte) int { return inputfile.IndexNonText(text) }
