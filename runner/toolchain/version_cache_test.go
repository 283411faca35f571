package toolchain_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"isrgrade/runner/toolchain"
)

// versionOfMake surveys a folder of tools and returns the version reported for make.
func versionOfMake(t *testing.T, tools, cacheFile string) string {
	t.Helper()
	cache := toolchain.OpenVersionCache(cacheFile)
	findings, err := toolchain.NewTools(tools).Survey(context.Background(), cache)
	if err != nil {
		t.Fatal(err)
	}
	if err := cache.Save(); err != nil {
		t.Fatal(err)
	}
	for _, finding := range findings {
		for _, tool := range finding.Tools {
			if tool.Name == "make" {
				return tool.Version
			}
		}
	}
	return ""
}

// copyTool puts a native executable at target.
func copyTool(t *testing.T, target string) {
	t.Helper()
	program, err := os.ReadFile("/bin/echo")
	if err != nil {
		t.Skip("no /bin/echo to use as a tool")
	}
	if err := os.WriteFile(target, program, 0o755); err != nil {
		t.Fatal(err)
	}
}

func TestVersionIsCachedUntilTheToolChanges(t *testing.T) {
	tools, cacheFile := t.TempDir(), filepath.Join(t.TempDir(), "cache", "tools.json")
	copyTool(t, filepath.Join(tools, "make"))
	first := versionOfMake(t, tools, cacheFile)
	if first == "" {
		t.Skip("/bin/echo reports no version here")
	}
	text, err := os.ReadFile(cacheFile)
	if err != nil {
		t.Fatal(err)
	}
	// Edit the cached version so that a cache hit differs from a new probe.
	if err := os.WriteFile(cacheFile, []byte(strings.ReplaceAll(string(text), first, "remembered")), 0o600); err != nil {
		t.Fatal(err)
	}
	if again := versionOfMake(t, tools, cacheFile); again != "remembered" {
		t.Errorf("the version is %q; want the cached one", again)
	}
	if err := os.Chtimes(filepath.Join(tools, "make"), time.Time{}, time.Unix(1, 0)); err != nil {
		t.Fatal(err)
	}
	if changed := versionOfMake(t, tools, cacheFile); changed != first {
		t.Errorf("after the file changed the version is %q; want %q from a new probe", changed, first)
	}
}

// A script may start another tool each time, though its own file stays the same.
func TestVersionOfAScriptIsNotCached(t *testing.T) {
	tools, cacheFile := t.TempDir(), filepath.Join(t.TempDir(), "tools.json")
	versionFile := filepath.Join(t.TempDir(), "says")
	if err := os.WriteFile(filepath.Join(tools, "make"), []byte("#!/bin/sh\nread line < "+versionFile+"\necho \"$line\"\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, version := range []string{"make 1", "make 2"} {
		if err := os.WriteFile(versionFile, []byte(version+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := versionOfMake(t, tools, cacheFile); got != version {
			t.Errorf("the version is %q; want %q", got, version)
		}
	}
}

func TestCorruptVersionCacheIsEmpty(t *testing.T) {
	tools, cacheFile := t.TempDir(), filepath.Join(t.TempDir(), "tools.json")
	copyTool(t, filepath.Join(tools, "make"))
	if err := os.WriteFile(cacheFile, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if versionOfMake(t, tools, cacheFile) != versionOfMake(t, tools, "") {
		t.Error("a corrupt cache changes the version found")
	}
}
