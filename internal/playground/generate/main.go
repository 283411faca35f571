// Command generate builds the playground and writes it to standard output.
// `make playground` runs it.
package main

import (
	"context"
	"fmt"
	"os"

	"isrgrade/internal/playground"
)

func main() {
	program, err := playground.Build(context.Background())
	if err == nil {
		_, err = os.Stdout.Write(program)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
