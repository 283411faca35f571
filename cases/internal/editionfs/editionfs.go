// Package editionfs stores the older editions of a track's cases as differences from the newer ones, so that no case is
// stored twice. A newer edition changes and adds files, but removes none.
package editionfs

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

// absentList is the file that names, one on each line, the files that only the newer edition has.
const absentList = "absent.txt"

// Older returns the files of an older edition. The folder dir of stored holds its list absent.txt, and the files whose
// content differs from that in newer.
func Older(newer, stored fs.FS, dir string) fs.FS {
	list, _ := fs.ReadFile(stored, path.Join(dir, absentList)) // without the list, both editions have the same names
	return &older{newer: newer, stored: stored, dir: dir, absent: strings.Fields(string(list))}
}

type older struct {
	newer, stored fs.FS
	dir           string
	absent        []string
}

// Open opens a file. For a folder, only [older.ReadDir] omits the absent files.
func (o *older) Open(name string) (fs.File, error) {
	if !fs.ValidPath(name) || name == absentList || slices.Contains(o.absent, name) {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	own := path.Join(o.dir, name)
	if info, err := fs.Stat(o.stored, own); err == nil && !info.IsDir() {
		return o.stored.Open(own)
	}
	return o.newer.Open(name)
}

func (o *older) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(o.newer, name)
	isAbsent := func(entry fs.DirEntry) bool { return slices.Contains(o.absent, path.Join(name, entry.Name())) }
	return slices.DeleteFunc(entries, isAbsent), err
}
