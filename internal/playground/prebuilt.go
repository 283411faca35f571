//go:build playground

package playground

import (
	"context"
	_ "embed"
)

// Prebuilt reports whether the compiled playground is embedded in this binary. If it is not, [Program]
// needs the go command.
const Prebuilt = true

//go:embed playground.wasm.gz
var program []byte

// Program returns the playground that `make playground` built.
func Program(context.Context) ([]byte, error) { return program, nil }
