package cachefolder

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestOnlyAFolderWithItsSealedContentsIsKept(t *testing.T) {
	write := func(name, text string) func(folder string) error {
		return func(folder string) error { return os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600) }
	}
	remove := func(name string) func(folder string) error {
		return func(folder string) error { return os.Remove(filepath.Join(folder, name)) }
	}
	for _, test := range []struct {
		name   string
		change func(folder string) error
		want   bool
	}{
		{"unchanged", write("a.jsa", "abcd"), true},
		{"another file has changed", write("notes", "x"), true},
		{"zeros", write("a.jsa", "a\x00\x00d"), false},
		{"cut short", write("a.jsa", "abc"), false},
		{"a cleaner has removed a file", remove("b.class"), false},
		{"the checksum is lost", remove(checksumFile), false},
	} {
		folder, contents := t.TempDir(), Contents{"*.jsa", "*.class"}
		err := errors.Join(write("a.jsa", "abcd")(folder), write("b.class", "e")(folder), contents.Seal(folder))
		if err := errors.Join(err, test.change(folder)); err != nil {
			t.Fatal(err)
		}
		isIntact := contents.KeepIfIntact(folder)
		if _, err := os.Stat(folder); isIntact != test.want || (err == nil) != test.want {
			t.Errorf("%s: KeepIfIntact = %t, and Stat gives %v", test.name, isIntact, err)
		}
	}
}
