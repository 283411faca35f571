package export

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func contentOf(t rapid.TB, path string) map[string]string {
	d, err := OpenDestination(path, "student")
	if err != nil {
		t.Fatal(err)
	}
	content := map[string]string{}
	fs.WalkDir(d.files, ".", func(name string, entry fs.DirEntry, _ error) error {
		if data, _ := d.read(name); !entry.IsDir() && name != RecordName {
			content[name] = string(data)
		}
		return nil
	})
	return content
}

func update(path string, content map[string]string) (Changes, error) {
	var files []File
	for _, name := range slices.Sorted(maps.Keys(content)) {
		files = append(files, plainFile(name, []byte(content[name])))
	}
	d, err := OpenDestination(path, "student")
	if err != nil {
		return Changes{}, err
	}
	return d.Write(files, map[string]string{}, true)
}

func TestAnUpdateEqualsANewExportApartFromOtherPeoplesFiles(t *testing.T) {
	names := rapid.SampledFrom([]string{"README.md", "isrgrade.yaml", "cases/a.trace", "cases/1-log/b.trace", "extra/c.trace"})
	rapid.Check(t, func(r *rapid.T) {
		path := filepath.Join(t.TempDir(), rapid.SampledFrom([]string{"folder", "file.zip"}).Draw(r, "destination"))
		edited := map[string]string{}
		for range 3 {
			want := rapid.MapOf(names, rapid.SampledFrom([]string{"one", "two"})).Draw(r, "files")
			changes, err := update(path, want)
			for name := range edited {
				if want[name] == "" && CaseFolder(name) != "" && !slices.Contains(changes.Strays, name) {
					r.Fatalf("%s is not named: %+v", name, changes)
				}
			}
			maps.Copy(want, edited)
			if got := contentOf(r, path); err != nil || !maps.Equal(got, want) {
				r.Fatalf("got %v and %v, want %v", got, err, want)
			}
			file := plainFile(names.Draw(r, "edited"), []byte("by hand"))
			edited[file.Name] = "by hand"
			if d, _ := OpenDestination(path, "student"); isZip(path) {
				err = d.changeZip([]File{file}, nil)
			} else {
				err = writeFile(filepath.Join(path, file.Name), file)
			}
			if err != nil {
				r.Fatal(err)
			}
		}
	})
}

func TestAFailedUpdateLeavesTheOldExport(t *testing.T) {
	dir := t.TempDir()
	_, err := update(dir, map[string]string{"README.md": "old", "cases/a.trace": "old"})
	if err := errors.Join(err, os.WriteFile(filepath.Join(dir, "extra"), nil, 0o644)); err != nil {
		t.Fatal(err)
	}
	before := contentOf(t, dir)
	_, err = update(dir, map[string]string{"README.md": "new", "extra/b.trace": "new"})
	if after := contentOf(t, dir); err == nil || !maps.Equal(before, after) {
		t.Errorf("got %v and %v, want %v and an error", after, err, before)
	}
}
