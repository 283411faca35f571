package fileinfo

import (
	"archive/zip"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestOnlyAJarWithAMainClassCanBeRun(t *testing.T) {
	const withMain = "Manifest-Version: 1.0\r\nMain-Class: Leader\r\n"
	for _, test := range []struct {
		situation, name, manifest string
		want                      bool
	}{
		{"a program", "isr.jar", withMain, true},
		{"a program from Windows", "ISR.JAR", withMain, true},
		{"a library", "log.jar", "Manifest-Version: 1.0\r\n", false},
		{"an archive of a project", "isr.zip", withMain, false},
	} {
		var data bytes.Buffer
		w, file := zip.NewWriter(&data), filepath.Join(t.TempDir(), test.name)
		err := w.AddFS(fstest.MapFS{"META-INF/MANIFEST.MF": {Data: []byte(test.manifest)}})
		if err = errors.Join(err, w.Close(), os.WriteFile(file, data.Bytes(), 0o644)); err != nil {
			t.Fatal(err)
		}
		if got := IsRunnableJar(file); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}
