package refs

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
)

func TestRustModulesAreFoundWhereverTheyAreDeclared(t *testing.T) {
	for source, want := range map[string]string{
		"#[allow(dead_code)] mod log;":       "log.rs",
		"#[macro_use]pub(in crate) mod log;": "log.rs",
		"use std::io; mod log;":              "log.rs",
		"/* for tests */ mod r#log;":         "log.rs",
		"mod util { pub mod dump; }":         "util/dump.rs",
		"// mod log;":                        "",
	} {
		folder := t.TempDir()
		if err := os.CopyFS(folder, fstest.MapFS{"main.rs": {Data: []byte(source)}, "log.rs": {}, "util/dump.rs": {}}); err != nil {
			t.Fatal(err)
		}
		var files []string
		if want != "" {
			files = []string{filepath.Join(folder, want)}
		}
		if got := Referenced(filepath.Join(folder, "main.rs"), folder).WithoutMain(); !slices.Equal(got, files) {
			t.Errorf("%s: got %q, want %q", source, got, files)
		}
	}
}

func TestHeadersAreFollowedThroughOtherHeaders(t *testing.T) {
	root := t.TempDir()
	if err := os.CopyFS(root, fstest.MapFS{
		"src/main.c":       {Data: []byte(`#include "leader.h"`)},
		"include/leader.h": {Data: []byte(`#include "list.h"`)},
		"util/list.h":      {},
		"util/unused.h":    {},
	}); err != nil {
		t.Fatal(err)
	}
	headers, folders := Headers(root, []string{filepath.Join(root, "src", "main.c")})
	want := []string{filepath.Join(root, "include", "leader.h"), filepath.Join(root, "util", "list.h")}
	if !slices.Equal(headers, want) || len(folders) != 2 {
		t.Errorf("got %q in the folders %v, want %q in two", headers, folders, want)
	}
}
