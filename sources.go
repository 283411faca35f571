// Package isrgrade embeds the source files that are needed to build cmd/playground. The package is at
// the root of the module because go:embed cannot reach a parent directory. The isrgrade command itself
// is in cmd/isrgrade.
package isrgrade

import "embed"

// PlaygroundSources holds a subset of this module that is sufficient to build cmd/playground, including
// the data files that those packages embed. A binary with a prebuilt playground does not use this
// variable, so the linker drops it.
//
//go:embed go.mod go.sum cmd/playground/*.go cases internal/inputfile/*.go internal/suggest/*.go internal/textfmt/*.go
//go:embed reference/*.go reference/*/*.go reference/*/mistakes/*.go reference/internal/*/*.go
//go:embed reference/isr/internal/*/*.go internal/lists/*.go
var PlaygroundSources embed.FS
