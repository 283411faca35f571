package installed

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestCargoCacheComesWithoutCredentials(t *testing.T) {
	userHome, buildHome := t.TempDir(), t.TempDir()
	t.Setenv("CARGO_HOME", userHome)
	const mirror = "[source.crates-io]\nreplace-with = \"m\"\n[source.m]\nregistry = \"sparse+https://example.org/\"\n"
	for name, text := range map[string]string{
		"credentials.toml": "token = \"secret\"\n",
		"registry/cache/x": "",
		"config.toml": "[registry]\ntoken = \"secret\"\n" + mirror +
			"[registries.r]\ntoken = \"secret\"\nindex = \"https://me:secret@example.org/\"\n[env]\nindex = \"secret\"\n",
	} {
		path := filepath.Join(userHome, name)
		_ = os.MkdirAll(filepath.Dir(path), 0o755)
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	reads, err := LinkCargoCache(buildHome)
	if want := []string{filepath.Join(userHome, "registry", "cache")}; err != nil || !slices.Equal(reads, want) {
		t.Errorf("readable: %q (%v), want %q", reads, err, want)
	}
	if got, want := fileinfo.TextOf(filepath.Join(buildHome, "config.toml")), mirror+"[registries.r]\n"; got != want {
		t.Errorf("settings:\n%s\nwant:\n%s", got, want)
	}
}
