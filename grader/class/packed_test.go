package class

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"testing"
)

// packed is one file of an archive under test.
type packed struct {
	name string
	mode fs.FileMode
	text string
}

func zipOf(t testing.TB, items ...packed) []byte {
	t.Helper()
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, one := range items {
		header := &zip.FileHeader{Name: one.name}
		header.SetMode(one.mode)
		file, err := w.CreateHeader(header)
		if err == nil {
			_, err = io.WriteString(file, one.text)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
