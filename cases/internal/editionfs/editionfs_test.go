package editionfs

import (
	"io/fs"
	"maps"
	"testing"
	"testing/fstest"
)

func TestAnOlderEditionHasItsOwnFilesAndTheUnchangedOnes(t *testing.T) {
	newest := fstest.MapFS{"a/same": {Data: []byte("3")}, "a/edited": {Data: []byte("3")}, "a/added": {}, "b/older": {}}
	stored := fstest.MapFS{
		"2/absent.txt": {Data: []byte("a/added\r\n")}, "2/a/edited": {Data: []byte("2")},
		"1/absent.txt": {Data: []byte("b/older\n")},
	}
	first := Older(Older(newest, stored, "2"), stored, "1")
	got := map[string]string{}
	err := fs.WalkDir(first, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(first, name)
		got[name] = string(text)
		return err
	})
	if want := map[string]string{"a/same": "3", "a/edited": "2"}; err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v and the error %v", got, err)
	}
	for _, name := range []string{"a/added", "b/older", absentList, "../2/a/edited"} {
		if _, err := first.Open(name); err == nil {
			t.Errorf("%s can be opened", name)
		}
	}
}
