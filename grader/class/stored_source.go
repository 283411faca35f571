package class

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/archive"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

// The source for a student's page is stored apart from the result: merge has no
// submissions to read it from, and results.json must not hold it.

// Limits of the source on one page.
const (
	maxSourceFiles = 40
	maxSourceBytes = 128 << 10
)

// sourcePath digests the content again because a journal may come from anywhere.
func sourcePath(out, content string) string {
	return filepath.Join(out, stateFolder, "sources", hexDigest(content)+".json")
}

// storedSource gives the source with a content digest; none if it cannot be read.
func storedSource(out, content string) report.Source {
	var source report.Source
	if err := readState(sourcePath(out, content), &source); err != nil {
		return report.Source{}
	}
	return source
}

func copySource(from, to, content string) error {
	return copyState(sourcePath(from, content), sourcePath(to, content))
}

// storeSources stores the source of each graded submission, unless it is there.
func (s *session) storeSources(ctx context.Context) error {
	for _, entry := range s.entries {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		key := s.keys[entry.ID]
		path := sourcePath(s.plan.Out, key.Content)
		if _, err := os.Lstat(path); err == nil || s.journal.byID[entry.ID].whole != key.whole() {
			continue
		}
		if source, read := entry.source(key.Content); read {
			if err := writeState(path, source); err != nil {
				return err
			}
		}
	}
	return nil
}

// source reads the submission's source, if it still has this content. A failure only
// leaves the page without it.
func (e Entry) source(content string) (source report.Source, read bool) {
	if now, err := e.digest(); err != nil || now != content {
		return source, false
	}
	err, _ := e.withStaged(func(staged intake.Staged) error {
		for _, part := range staged.Parts {
			readSource(&source, part)
		}
		return nil
	})
	return source, err == nil || errors.As(err, new(*archive.RefusedError))
}

// readSource adds a text file, or the source files in a folder. It follows no link.
func readSource(source *report.Source, part intake.Part) {
	root, left := part.Path, maxSourceBytes
	for _, file := range source.Files {
		left -= len(file.Text)
	}
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return nil
		case path != root && entry.IsDir() && isForeign(entry.Name()):
			return fs.SkipDir
		case !entry.Type().IsRegular() || path != root && !isSource(entry.Name()):
			return nil
		case left == 0 || len(source.Files) == maxSourceFiles:
			source.Truncated = true
			return fs.SkipAll
		}
		text, err := readStart(path, left+1)
		if err != nil || bytes.IndexByte(text, 0) >= 0 {
			return nil
		}
		if len(text) > left {
			text, source.Truncated = text[:left], true
		}
		left -= len(text)
		name := entry.Name()
		if relative, err := filepath.Rel(root, path); err == nil && path != root {
			name = filepath.ToSlash(relative)
		}
		source.Files = append(source.Files, report.SourceFile{Name: strings.TrimPrefix(part.Label+"/"+name, "/"), Text: string(text)})
		return nil
	})
}

// isForeign says that a folder holds what tools or other people wrote.
func isForeign(folder string) bool {
	return strings.HasPrefix(folder, ".") || slices.Contains([]string{"node_modules", "vendor", "target", "venv", "obj", "__MACOSX"}, folder)
}

func isSource(name string) bool {
	extension := strings.ToLower(filepath.Ext(name))
	_, compared := commentsIn[extension]
	others := strings.Fields(".bash .cjs .lua .php")
	return !strings.HasPrefix(name, ".") && (compared || slices.Contains(others, extension) || strings.EqualFold(name, "Makefile"))
}

func readStart(path string, size int) ([]byte, error) {
	file, err := osfile.OpenNoFollow(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, int64(size)))
}
