//go:build unix

package programs

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func jarWith(t *testing.T, manifest string) *fstest.MapFile {
	var data bytes.Buffer
	jar := zip.NewWriter(&data)
	entry, err := jar.Create("META-INF/MANIFEST.MF")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(entry, manifest); err != nil || jar.Close() != nil {
		t.Fatal("cannot write the .jar")
	}
	return &fstest.MapFile{Data: data.Bytes()}
}

func TestAHelperScriptDisplacesNoProgram(t *testing.T) {
	script := &fstest.MapFile{Data: []byte("#!/bin/sh\necho done\n")}
	all := fstest.MapFS{
		"build.sh": script, "build": script,
		"run":         {Data: script.Data, Mode: 0o755},
		"isr.jar":     jarWith(t, "Manifest-Version: 1.0\r\nMain-Class: Leader\r\n"),
		"library.jar": jarWith(t, "Manifest-Version: 1.0\r\n"),
		"src/isr.py":  {Data: []byte("print()\n")},
		"main.py":     {Data: []byte("print()\n")},
		"isr.c":       {Data: []byte("int main(void) {}\n")},
	}
	for files, want := range map[string]string{ // the programs that are not marked as minor
		"build.sh":             "build.sh",
		"build":                "build",
		"build.sh isr.jar":     "isr.jar",
		"build isr.jar":        "isr.jar",
		"build run":            "run",
		"build src/isr.py":     "src/isr.py",
		"build.sh library.jar": "build.sh",
		"main.py isr.jar":      "main.py",
		"src/isr.py isr.jar":   "src/isr.py",
		"isr.c isr.jar":        "isr.c",
	} {
		chosen, folder := fstest.MapFS{}, t.TempDir()
		for name := range strings.FieldsSeq(files) {
			chosen[name] = all[name]
		}
		if err := os.CopyFS(folder, chosen); err != nil {
			t.Fatal(err)
		}
		found := slices.DeleteFunc(Find(folder), func(p Program) bool { return p.Minor })
		if len(found) != 1 || found[0].Name != want {
			t.Errorf("in %s, the likely programs are %+v; want only %s", files, found, want)
		}
	}
}
