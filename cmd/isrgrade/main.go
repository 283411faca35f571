// Command isrgrade grades programs that act as the leader of one Kafka partition. Package rootcmd lists its
// commands, and the command NAME is in internal/NAMEcmd.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
)

// commit is the Git commit that the executable was built from, or "". The Makefile sets it with -ldflags=-X, because the go
// command's own record of the commit (-buildvcs) can be turned off.
var commit string

func main() {
	token, err := console.TakeToken()
	if err != nil {
		fmt.Fprintf(os.Stderr, "isrgrade: %s\n", err)
		os.Exit(exit.JudgeError)
	}
	reserve := make([]byte, gcReserve)
	console.EnableEscapeSequences()
	cli.HelpPrinter = rootcmd.PrintHelp
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	c := &console.Console{Stdin: os.Stdin, Stdout: os.Stdout, Stderr: os.Stderr, Commit: commit, MoodleToken: token}
	go c.ExitOnInterrupt(ctx)
	status := rootcmd.Run(ctx, c, os.Args)
	runtime.KeepAlive(reserve)
	os.Exit(status)
}

// gcReserve is memory that is never touched, and so takes none of the machine's. The garbage collector counts it as
// live, and therefore runs that much later. The live heap of a check is only a few megabytes, and without the reserve
// collection took a tenth of its time. A higher GOGC would do the same, but multiply the memory of large input too.
const gcReserve = 8 << 20
