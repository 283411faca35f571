//go:build !unix

package playground

import "os/exec"

// cancelWithChildren does nothing: on Windows, Ctrl-C reaches every process of the console.
func cancelWithChildren(*exec.Cmd) {}
