//go:build !playground

package playground

import "context"

// Prebuilt reports whether the compiled playground is embedded in this binary. If it is not, [Program]
// needs the go command.
const Prebuilt = false

// Program compiles the playground and returns it as gzip-compressed WebAssembly.
func Program(ctx context.Context) ([]byte, error) { return Build(ctx) }
