// Command isrgrade grades programs that act as the leader of one Kafka partition. Package rootcmd lists its
// commands, and the command NAME is in internal/NAMEcmd.
package main

import (
	"context"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
)

// commit is the Git commit that the executable was built from, or "". The Makefile sets it with -ldflags=-X, because the go
// command's own record of the commit (-buildvcs) can be turned off.
var commit string

func main() {
	tuneGC()
	console.EnableEscapeSequences()
	cli.HelpPrinter = rootcmd.PrintHelp
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	c := &console.Console{Stdin: os.Stdin, Stdout: os.Stdout, Stderr: os.Stderr, Commit: commit}
	go c.ExitOnInterrupt(ctx)
	os.Exit(rootcmd.Run(ctx, c, os.Args))
}

// tuneGC makes the garbage collector run after every 16 MiB of allocation instead of every 4 MiB. The live
// heap is only a megabyte or two, and with the default setting collection took a tenth of the time of a
// check. The environment variable GOGC overrides this setting.
func tuneGC() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
}
