package recipe

import (
	"bytes"
	"fmt"
	"path/filepath"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// EncodingNote returns a note on the first source in w that is saved in a way which its tools misread, or nil. The
// source is not converted, because it fails in the same way wherever else the student runs it.
func (r Recipe) EncodingNote(w workspace.Dir) []string {
	if len(r.Sources) == 0 {
		return nil
	}
	files := refs.Referenced(filepath.Join(w.ProgramDir, r.Sources[0]), w.Src).Paths
	for _, source := range r.Sources[1:] {
		files = append(files, filepath.Join(w.ProgramDir, source))
	}
	for _, file := range files {
		if problem := encodingProblem(file); problem != "" {
			return []string{fmt.Sprintf("The file %s %s.", filepath.Base(file), problem)}
		}
	}
	return nil
}

// UTF16Source returns the name of a source in UTF-16 that the output of a failed build mentions, or "".
func UTF16Source(w workspace.Dir, output []byte) string {
	isMentioned := func(name string) bool { return lang.OfSource(name).Name != "" && bytes.Contains(output, []byte(name)) }
	for _, file := range fileinfo.FilesBelow(w.Src, fileinfo.Recursive, isMentioned) {
		// The untrusted build may have left a link that leads out of the copy.
		if w.CheckPathsStayInside([]string{file}) == nil && encodingProblem(file) == isUTF16 {
			return filepath.Base(file)
		}
	}
	return ""
}

const isUTF16 = "is text in UTF-16; save it as UTF-8"

func encodingProblem(file string) string {
	l := lang.OfSource(file)
	if l.Name == "" || !fileinfo.IsFile(file) {
		return ""
	}
	head, _ := fileinfo.HeadOf(file) // the build reports a file that cannot be read
	switch {
	case fileinfo.IsUTF16(head):
		return isUTF16
	case l.KeepsByteOrderMark && bytes.HasPrefix(head, []byte("\ufeff")):
		return "begins with a byte order mark, which " + l.Name + " does not skip; save it as UTF-8 without BOM"
	case l.References.IsShellScript && bytes.Contains(head, []byte("\r\n")):
		return "has CRLF line ends, and a shell on Linux takes the CR for part of each command; save it with LF"
	}
	return ""
}
