package console

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"

	"golang.org/x/term"

	"isrgrade/cmd/isrgrade/internal/usage"
)

// Ask prints a question, and returns the line that the user types. The caller must check [Console.ReadsTerminal] first.
func (c *Console) Ask(ctx context.Context, question string) (string, error) {
	fmt.Fprint(c.Stderr, question)
	return c.await(ctx, func() (string, error) {
		line, err := bufio.NewReader(c.Stdin).ReadString('\n')
		return strings.TrimRight(line, "\r\n"), err
	})
}

// AskSecret is like Ask, but the terminal does not show the answer.
func (c *Console) AskSecret(ctx context.Context, question string) (string, error) {
	terminal := int(c.Stdin.(*os.File).Fd())
	state, err := term.GetState(terminal)
	if err != nil {
		return "", fmt.Errorf("read the terminal's state: %w", err)
	}
	// An interrupt leaves ReadPassword waiting, so the echo must be turned on again here.
	defer c.DelayExit()()
	defer func() { _ = term.Restore(terminal, state) }()
	fmt.Fprint(c.Stderr, question)
	return c.await(ctx, func() (string, error) {
		secret, err := term.ReadPassword(terminal)
		if err == nil {
			fmt.Fprintln(c.Stderr)
		}
		return string(secret), err
	})
}

// await returns the answer that read gets, or an error as soon as ctx is canceled.
func (c *Console) await(ctx context.Context, read func() (string, error)) (string, error) {
	var answer string
	done := make(chan error, 1)
	go func() {
		var err error
		answer, err = read()
		done <- err
	}()
	select {
	case <-ctx.Done():
		fmt.Fprintln(c.Stderr)
		return "", ctx.Err()
	case err := <-done:
		if err != nil {
			fmt.Fprintln(c.Stderr)
			return "", usage.Errorf("no answer was given (%v); run the command again", err)
		}
		return answer, nil
	}
}
