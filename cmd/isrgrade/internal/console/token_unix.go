//go:build unix

package console

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"syscall"
)

const (
	// pipeVariable has the descriptor from which a process that TakeToken has restarted reads the token.
	pipeVariable = "ISRGRADE_TOKEN_PIPE"
	// maxTokenSize is what every pipe holds without a reader. A token has 32 bytes.
	maxTokenSize = 512
)

// TakeToken returns the value of [TokenVariable], and removes it from the environment, so that no other program
// inherits or reads it. Only main may call it, before anything else: /proc and ps show the environment that a process
// started with, so the process starts again without the variable, and gets the token through a pipe.
func TakeToken() (string, error) {
	if descriptor, err := strconv.Atoi(os.Getenv(pipeVariable)); err == nil {
		pipe := os.NewFile(uintptr(descriptor), pipeVariable)
		defer pipe.Close()
		token, err := io.ReadAll(pipe)
		return string(token), errors.Join(err, os.Unsetenv(pipeVariable))
	}
	token := strings.TrimSpace(os.Getenv(TokenVariable))
	if token == "" {
		return "", nil
	}
	return "", fmt.Errorf("start again without %s: %w", TokenVariable, restart(token[:min(len(token), maxTokenSize)]))
}

// restart returns only if it fails.
func restart(token string) error {
	executable, err := os.Executable()
	if err != nil {
		return err
	}
	var pipe [2]int // Unlike that of os.Pipe, this one stays open in the new program.
	if err := syscall.Pipe(pipe[:]); err != nil {
		return err
	}
	_, err = syscall.Write(pipe[1], []byte(token))
	if err := errors.Join(err, syscall.Close(pipe[1])); err != nil {
		return err
	}
	if err := errors.Join(os.Unsetenv(TokenVariable), os.Setenv(pipeVariable, strconv.Itoa(pipe[0]))); err != nil {
		return err
	}
	return syscall.Exec(executable, os.Args, os.Environ())
}
