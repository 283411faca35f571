package toolchain_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func TestIntegrationAnExpensiveGoPackageIsCompiledOnceAndOnlyOnDemand(t *testing.T) {
	tier.Integration(t)
	needs(t, "go")
	r := openRunner(t, runner.LevelAuto)
	notices := func(source string) []string {
		var messages []string
		options := toolchain.Options{Tools: tools, CacheRoot: cacheRoot, Progress: func(message string) { messages = append(messages, message) }}
		p, err := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: folder(t, map[string]string{"leader.go": source})}, options)
		if err != nil {
			t.Fatalf("Prepare: %v\n%s", err, compilerOutput(err))
		}
		if err := p.Close(); err != nil {
			t.Error(err)
		}
		return messages
	}
	aboutBig := func(notice string) bool { return strings.Contains(notice, "math/big") }
	if messages := notices("package main\nfunc main() {}\n"); slices.ContainsFunc(messages, aboutBig) {
		t.Errorf("for a program without imports: %q", messages)
	}
	const withBig = "package main\nimport \"math/big\"\nfunc main() { println(big.NewInt(1).String()) }\n"
	if messages := notices(withBig); len(messages) != 1 || !aboutBig(messages[0]) {
		t.Errorf("for the first program with math/big: %q", messages)
	}
	if messages := notices(withBig); len(messages) != 0 {
		t.Errorf("for the second program with math/big: %q", messages)
	}
}
