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
				if want[name] != "" && !slices.Contains(changes.Plan[LeaveDifferent], name) {
					r.Fatalf("%s differs, and is not named: %+v", name, changes)
				}
				if want[name] == "" && CaseFolder(name) != "" && !slices.Contains(changes.Plan[LeaveStray], name) {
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

func TestNoPlanLosesWorkOrHidesADifference(t *testing.T) {
	versions := []string{"", "a", "b", "c"}
	for i := range 4 * 4 * 4 * 16 { // The bits of i give every combination.
		f := fileState{owner: settingsOwner, wanted: versions[i&3], last: versions[i>>2&3], found: versions[i>>4&3]}
		rules := policy{mayRemove: i&64 != 0, restoreStarter: i&128 != 0, omitStarters: i&256 != 0}
		isStarter := i&512 != 0
		if isStarter {
			f.owner = starterOwner
		}
		action := rules.action(f)
		after, changes := map[Action]string{Add: f.wanted, Replace: f.wanted, Remove: "", RenameStarter: ""}[action]
		if !changes {
			after = f.found
		}
		isEdited := f.found != "" && f.found != f.last && f.found != f.wanted
		isOmitted := isStarter && rules.omitStarters
		switch {
		case isEdited && changes && action != RenameStarter:
			t.Errorf("%+v loses %+v", rules, f)
		case isOmitted && after != "":
			t.Errorf("%+v leaves %+v in the zip file", rules, f)
		case isOmitted, isStarter && isEdited:
		case rules.plan([]fileState{f}).IsComplete() != (after == f.wanted):
			t.Errorf("%+v is wrong about whether %+v is up to date", rules, f)
		}
	}
}

func TestAnUpdatedZipKeepsAnEditedStarterUnderAnotherName(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file.zip")
	readme := "2. **Write** your program in `leader.c`, which already reads the commands"
	old := []File{
		plainFile("README.md", []byte(readme)), plainFile("isrgrade.yaml", nil),
		plainFile("./leader.c", []byte("edited")), plainFile("util.h", nil),
	}
	if err := Write(path, old); err != nil {
		t.Fatal(err)
	}
	wanted := map[string]string{"README.md": readme, "isrgrade.yaml": ""}
	want := map[string]string{"README.md": readme, "isrgrade.yaml": "", "util.h": "", "leader.c.starter.txt": "edited"}
	for range 2 {
		changes, err := update(path, wanted)
		if got := contentOf(t, path); err != nil || !maps.Equal(got, want) || !slices.Equal(changes.Foreign, []string{"util.h"}) {
			t.Fatalf("got %v, %+v and %v, want %v", got, changes, err, want)
		}
	}
	d, _ := OpenDestination(path, "student")
	if err := d.changeZip([]File{plainFile("leader.c", []byte("another"))}, nil); err != nil {
		t.Fatal(err)
	}
	want["leader.c"] = "another"
	if _, err := update(path, wanted); err == nil || !maps.Equal(contentOf(t, path), want) {
		t.Errorf("got %v and %v, want both starters and an error", contentOf(t, path), err)
	}
}

func writeFile(name string, file File) error {
	return errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, file.Data, file.Mode))
}
