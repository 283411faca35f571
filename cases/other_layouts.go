package cases

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"isrgrade/internal/inputfile"
)

// This file explains why cases that were made for another judge, or that lie beside other files, could not be loaded.

// startOfTrace matches a header line or a command in the format of any track's handout.
var startOfTrace = regexp.MustCompile(`(?i)^(?:\w+\s+\d|t\s*=\s*\d+\s+[a-z])`)

// IsUnlikeCase reports whether a file has neither the name of a case nor the first line of one. It may then be a note,
// or the script that wrote the cases.
func (t *Track) IsUnlikeCase(name string, text []byte) bool {
	if extension := path.Ext(name); extension == ".trace" || extension == inputExtension {
		return false
	}
	reader := NewReader(t.Model, name, bytes.NewReader(text))
	for line, more := reader.nextLine(); more; line, more = reader.nextLine() {
		if first, _ := reader.cutComment(line); len(first) > 0 {
			return !startOfTrace.Match(first) && (t.Dialect == nil || !reader.isDialectLine(first))
		}
	}
	return true
}

// archiveError returns an error if a file is named like an archive.
func archiveError(name string) error {
	switch strings.ToLower(path.Ext(name)) {
	case ".zip", ".7z", ".rar", ".tar", ".gz", ".tgz", ".xz", ".txz", ".bz2", ".tbz2", ".zst":
		return fmt.Errorf("%s is an archive; unpack it, and give a folder that has the cases but not the archive", name)
	}
	return nil
}

// pairingError returns an error if a folder has an input and its output under names other than NAME.in and NAME.out.
// The paths of such a pair differ only in words such as "input" and "output".
func (t *Track) pairingError(files fs.FS, root string) error {
	const outputWords = `out(?:puts?)?|ans(?:wers?)?|exp(?:ected)?|res(?:ults?)?|sol(?:utions?)?|\.(?:a|o|ok)$`
	output := regexp.MustCompile(`(?i)(?:std)?(?:` + outputWords + `)`)
	ignored := regexp.MustCompile(output.String() + `|(?:std)?in(?:puts?)?|tests?|cases?|txt|dat|trace|\.i$|[-_./ ]`)
	names := map[string][]string{} // the paths, by what remains of them without those words
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !IsCaseFile(name, entry) || IsOutputFile(name) && checkHasInput(files, name) == nil {
			return nil
		}
		key := ignored.ReplaceAllString(name, "")
		for _, other := range names[key] {
			for _, pair := range [][2]string{{name, other}, {other, name}} {
				if in, out := pair[0], pair[1]; output.MatchString(out) && t.isPair(files, in, out) {
					return fmt.Errorf("%s: %s seems to be the output for %s; name the files of each such pair "+
						"NAME.in and NAME.out, and put them in the same folder", root, out, in)
				}
			}
		}
		names[key] = append(names[key], name)
		return nil
	})
}

// isPair reports whether the file in is a trace and the file out is not even a faulty one, which would have the keyword
// that begins a trace.
func (t *Track) isPair(files fs.FS, in, out string) bool {
	input, err := t.readCase(files, "", in)
	if err != nil || len(input.outputs) > 0 || path.Ext(out) == ".trace" {
		return false
	}
	keyword, _, _ := strings.Cut(strings.ToUpper(string(input.trace.Input())), " ")
	text, err := inputfile.ReadFS(files, out, MaxFileSize)
	return err == nil && !strings.Contains(strings.ToUpper(string(inputfile.Decode(text))), keyword)
}
