// Command isrgrade grades programs that act as the leader of one Kafka partition. This package only
// parses flags, calls the grading packages and writes their reports.
package main

import (
	"context"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/urfave/cli/v2"

	"isrgrade/runner"
)

func main() {
	runner.RunSupervisorIfAsked() // the sandbox starts this executable again, to supervise a program
	tuneGC()
	enableEscapeSequences()
	cli.HelpPrinter = printHelp
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	c := &console{stdin: os.Stdin, stdout: os.Stdout, stderr: os.Stderr}
	go exitOnInterrupt(ctx, &c.cleanup)
	os.Exit(c.run(ctx, os.Args))
}

// tuneGC makes the garbage collector run after every 16 MiB of allocation instead of every 4 MiB. The live
// heap is only a megabyte or two, and with the default setting collection took a tenth of the time of a
// check. The environment variable GOGC overrides this setting.
func tuneGC() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
}
