//go:build unix

package fileinfo

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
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
		"link.sh":        {Data: []byte("unpermitted.sh"), Mode: os.ModeSymlink},
	}
	all[strings.Repeat("a/", MaxDepth+1)+"isr"] = &fstest.MapFile{Data: native, Mode: 0o755}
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
	if !IsUTF16([]byte("\xfe\xff\x00a")) || !IsUTF16([]byte("\xff\xfea\x00")) {
		t.Error("UTF-16 is not recognized in both byte orders")
	}
	for line, want := range map[string]string{
		"#!/usr/bin/env -S python3 -u": "python3 -u", "#!/usr/bin/env python3 -u": "python3 -u", "#!/bin/env -S": "-S",
	} {
		if got := strings.Join(Shebang([]byte(line)), " "); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestOnlyAPlainScriptThatIsNotExecutableHasLostItsPermission(t *testing.T) {
	const script = "#!/bin/sh\n"
	folder := t.TempDir()
	err := os.CopyFS(folder, fstest.MapFS{
		"unpacked": {Data: []byte(script)}, "permitted": {Data: []byte(script), Mode: 0o755},
		"link": {Data: []byte("unpacked"), Mode: os.ModeSymlink},
	})
	if err != nil || !IsProgram([]byte(script)) {
		t.Fatalf("a script is no program (%v)", err)
	}
	for name, want := range map[string]bool{"unpacked": true, "permitted": false, "link": false} {
		if IsScriptWithoutPermission(filepath.Join(folder, name)) != want {
			t.Errorf("%s: got %t", name, !want)
		}
	}
}

// Opening a pipe would block the grading of the whole class.
func TestAPipeIsNoJar(t *testing.T) {
	file := filepath.Join(t.TempDir(), "isr.jar")
	if err := syscall.Mkfifo(file, 0o644); err != nil || IsRunnableJar(file) {
		t.Errorf("it can be run (%v)", err)
	}
}
