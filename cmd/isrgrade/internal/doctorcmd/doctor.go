// Package doctorcmd implements "isrgrade doctor".
package doctorcmd

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"sync"

	"github.com/fatih/color"
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:  "doctor",
		Usage: "show which languages and sandboxes work here",
		Description: "Confinement is the sandbox that a checked program runs in. This command tries each level " +
			"of confinement, shows which one is used, and says how to get a stronger one. It then " +
			"builds and runs a small program in each installed language.\n\n" +
			"Example: isrgrade doctor",
		Action: c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	var progress *display.ProgressLine
	if !display.IsPipe(c.Stdout) { // the reader of a pipe could write into the line
		progress = display.NewProgressLine(c.Stderr, 0)
	}
	defer progress.Finish()
	progress.Set("looking for languages")
	tools := toolchain.NewTools(os.Getenv("PATH"))
	// The empty name means that there is no cache file, so every tool is asked for its version again.
	languages, err := tools.Survey(ctx.Context, toolchain.OpenVersionCache(""))
	if err != nil {
		return fmt.Errorf("look for languages: %w", err)
	}
	progress.Set("trying the sandboxes")
	levels := runner.Survey(ctx.Context, runner.Options{})
	progress.Finish()
	out := bufio.NewWriter(c.Stdout)
	fmt.Fprintf(out, "isrgrade %s, %s/%s\n", console.Version, runtime.GOOS, runtime.GOARCH)
	display.Confinement(out, levels)
	fmt.Fprintf(out, "\n%s\n", color.New(color.Bold).Sprint("Languages"))
	// The languages are tried in parallel, and shown in their order.
	var trials sync.WaitGroup
	defer trials.Wait()
	slots, tried := make(chan struct{}, runtime.GOMAXPROCS(0)), make([]chan toolchain.Finding, len(languages))
	for i, finding := range languages {
		tried[i] = make(chan toolchain.Finding, 1)
		trials.Go(func() {
			slots <- struct{}{}
			tried[i] <- afterSmokeTest(ctx.Context, finding, tools)
			<-slots
		})
	}
	for i, next := range tried {
		if err := console.Flush(out); err != nil { // show the output so far, since the next build takes seconds
			return err
		}
		progress.Set("trying " + languages[i].Language)
		finding := <-next
		progress.Finish()
		if err := ctx.Context.Err(); err != nil {
			return err
		}
		display.Language(out, finding)
	}
	fmt.Fprintf(out, "\n%s\n", color.New(color.Bold).Sprint("For grading clones"))
	display.Language(out, findGit())
	return console.Flush(out)
}

// afterSmokeTest builds and runs a small program in a language that was found, and records a failure in the finding.
func afterSmokeTest(ctx context.Context, finding toolchain.Finding, tools *toolchain.Tools) toolchain.Finding {
	if !finding.Found {
		return finding
	}
	sandbox, err := runner.Open(ctx, runner.Options{})
	if err == nil {
		err = toolchain.SmokeTest(ctx, sandbox, finding.Language, toolchain.Options{Tools: tools})
		_ = sandbox.Close() // a failure only leaves temporary files behind
	}
	if err != nil {
		finding.Found, finding.Missing = false, err.Error()
	}
	return finding
}

func findGit() toolchain.Finding {
	_, err := exec.LookPath("git")
	const missing = "batch cannot tell which commit it grades; install git if you grade clones"
	return toolchain.Finding{Language: "git", Found: err == nil, Missing: missing}
}
