//go:build unix

package fileinfo

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestWhichFilesOfABuildAreExecutables(t *testing.T) {
	native, err := HeadOf(os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	all := fstest.MapFS{
		"unpermitted.sh": {Data: []byte("#!/bin/sh\n")},
		"isr.o":          {Data: native},
		"notes.txt":      {Data: []byte("notes"), Mode: 0o755},
		"link":           {Data: []byte("isr"), Mode: os.ModeSymlink},
	}
	for name := range strings.FieldsSeq("isr .isr bin/isr .git/hook CMakeFiles/a.out a.so a.so.1 a.dylib isrgrade") {
		all[name] = &fstest.MapFile{Data: native, Mode: 0o755}
	}
	folder := t.TempDir()
	if err := os.CopyFS(folder, all); err != nil {
		t.Fatal(err)
	}
	found, err := ExecutablesBelow(folder)
	got := strings.Join(slices.Sorted(maps.Keys(found)), " ")
	if err != nil || got != ".isr bin/isr isr unpermitted.sh" {
		t.Errorf("got %s (%v)", got, err)
	}
	if IsScriptWithoutPermission(filepath.Join(folder, "missing")) {
		t.Error("a missing file is a script")
	}
}

func TestWhatTheFirstBytesOfAFileShow(t *testing.T) {
	for head, isBinary := range map[string]bool{
		"\xcf\xfa\xed\xfe\x0c\x00\x00\x01":         true,  // macOS
		"\xca\xfe\xba\xbe\x00\x00\x00\x02":         true,  // macOS, for two processors
		"\xca\xfe\xba\xbe\x00\x00\x00\x45":         false, // a class of Java
		"data\x00\x00\x00\x02 and some more bytes": false,
	} {
		if kind := KindOf([]byte(head)); (kind == NativeFile || kind == ForeignFile) != isBinary {
			t.Errorf("%q is of the kind %v", head, kind)
		}
	}
	if !IsUTF16([]byte("\xfe\xff\x00a")) {
		t.Error("big-endian UTF-16 is not recognized")
	}
	for line, want := range map[string]string{
		"#!/usr/bin/env -S python3 -u": "python3 -u", "#!/usr/bin/env python3 -u": "python3 -u", "#!/bin/env -S": "-S",
	} {
		if got := strings.Join(Shebang([]byte(line)), " "); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}
