package lang

import (
	"os/exec"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner/toolchain/internal/installed"
)

func TestIntegrationJavaAnswersInUTF8WhateverTheCodePage(t *testing.T) {
	tier.Integration(t)
	java, err := exec.LookPath("java")
	if err != nil {
		t.Skip("no java on this machine")
	}
	args := append([]string{"-Dfile.encoding=Cp1252", "-Dsun.stderr.encoding=Cp1252", "-Dstderr.encoding=Cp1252", "-Dfolder=José"}, javaNeed().Probe.Args...)
	_, stderr, err := installed.RunUnconfined(t.Context(), "/", java, args, "LC_ALL=C.UTF-8")
	if err != nil || !strings.Contains(string(stderr), "folder = José") {
		t.Errorf("%v; want folder = José in:\n%s", err, stderr)
	}
}
