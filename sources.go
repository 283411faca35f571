// Package isrgrade embeds the part of its own source that cmd/playground is built from.
// It is at the root of the module because go:embed cannot reach a parent directory.
// The command is in cmd/isrgrade.
package isrgrade

import "embed"

// PlaygroundSources is a module in which cmd/playground builds. It includes the files
// that its packages embed. The linker drops it from a binary that has a prebuilt playground.
//
//go:embed go.mod go.sum cmd/playground/*.go cases internal/inputfile/*.go internal/wintext/*.go
//go:embed reference/*.go reference/*/*.go reference/*/mistakes/*.go reference/internal/*/*.go
var PlaygroundSources embed.FS
