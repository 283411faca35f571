package fileinfo

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestShebangNamesTheInterpreterAndItsArguments(t *testing.T) {
	for line, want := range map[string][]string{
		"#!/bin/sh\nx":                    {"/bin/sh"},
		"#! /bin/bash -e":                 {"/bin/bash", "-e"},
		"#!/usr/bin/env python3\r\nx":     {"python3"},
		"#!/usr/bin/env -S node --no-foo": {"node", "--no-foo"},
		"#!/usr/bin/env":                  {"/usr/bin/env"},
		"#!":                              {""},
	} {
		if got := Shebang([]byte(line)); !slices.Equal(got, want) {
			t.Errorf("%q: %q, want %q", line, got, want)
		}
	}
}

func TestKindOfUsesTheFirstBytes(t *testing.T) {
	for head, want := range map[string]fileKind{
		"#!/bin/sh":                        ScriptFile,
		"MZ\x90":                           ForeignFile,
		"print(1)":                         otherFile,
		"":                                 otherFile,
		"\x7fELF":                          otherFile, // cut off
		"\xca\xfe\xba\xbe\x00\x00\x00\x3d": otherFile, // a Java class, version 61
		"\x7fELF\x02\x01\x01" + strings.Repeat("\x00", 9) + "\x02\x00\xf3\x00": ForeignFile, // RISC-V
	} {
		if got := KindOf([]byte(head)); got != want {
			t.Errorf("%q: %v, want %v", head, got, want)
		}
	}
}

func TestHomesAndTemporaryFilesAreNeverReadableAsAWhole(t *testing.T) {
	t.Setenv("HOME", "/srv/people/alice")
	for folder, want := range map[string]bool{
		"/": true, "/home": true, "/home/bob": true, "/srv/people": true, "/srv/people/alice": true, "/tmp": true,
		"/srv/people/alice/.pyenv/versions/3.11.7": false, "/home/bob/tools": false, "/opt/node": false,
	} {
		if got := IsTooBroadToExpose(folder); got != want {
			t.Errorf("IsTooBroad(%q) = %v, want %v", folder, got, want)
		}
	}
}

// The configuration folder may hold tokens, and a tool may be installed below it.
func TestTheConfigurationFolderIsNeverExposedAsAWhole(t *testing.T) {
	settings, err := os.UserConfigDir()
	if err != nil {
		t.Skip(err)
	}
	if !IsTooBroadToExpose(settings) || IsTooBroadToExpose(filepath.Join(settings, "nvm")) {
		t.Errorf("want %s hidden, but not a tool's folder in it", settings)
	}
}

// ~/.local also holds private data: keys, mail, histories.
func TestToolInDotLocalExposesOnlyItsLibraries(t *testing.T) {
	local := filepath.Join(t.TempDir(), ".local")
	tool := filepath.Join(local, "bin", "python3")
	for _, folder := range []string{"bin", "lib/python3.12", "share/keyrings"} {
		if err := os.MkdirAll(filepath.Join(local, folder), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(tool, nil, 0o755); err != nil {
		t.Fatal(err)
	}
	want := []string{tool, filepath.Join(local, "lib")}
	if got := InstallationPaths(tool); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
