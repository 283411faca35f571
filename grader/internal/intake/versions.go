package intake

import (
	"bytes"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/runner/toolchain"
)

// In this file, upload.As is the name of an uploaded file without the platform's prefix. upload.Numbered is set
// if the platform is one that adds version numbers, whether or not this name has one.

// versionNumber matches the number in names like leader-1.py and leader (1).py. Canvas adds such a
// number when a file is uploaded again, and browsers add one when a file is downloaded again. After the
// number 7, Canvas adds a UUID instead.
var versionNumber = regexp.MustCompile(`(?:-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|-\d+| ?\(\d+\))+((?:\.tar)?\.[^.]*)?$`)

func withoutVersion(name string) string { return versionNumber.ReplaceAllString(name, "$1") }

// withoutReplaced drops each upload of which a later version was uploaded, and returns the names of the
// dropped uploads. A number in the name is not enough to make a file a version: task-1.c and task-2.c
// may be two different files. An archive without sources, such as a packed report, replaces nothing.
func withoutReplaced(uploads []Upload) (kept []Upload, replaced []string) {
	// superseded holds the names, without version numbers, of the files whose earlier uploads are to be dropped.
	superseded := map[string]bool{}
	for i, upload := range slices.Backward(uploads) {
		original := withoutVersion(upload.As)
		if upload.Numbered && superseded[original] {
			replaced = append(replaced, upload.As)
			continue
		}
		kept = append(kept, upload)
		uploadedBefore := slices.ContainsFunc(uploads[:i], func(earlier Upload) bool { return withoutVersion(earlier.As) == original })
		if upload.Numbered && uploadedBefore && areVersionsOfOneFile(uploads, original) && !isArchiveWithoutSources(upload) {
			superseded[original] = true
		}
	}
	slices.Reverse(kept)
	slices.Reverse(replaced)
	return kept, replaced
}

// LatestVersion returns the upload that is the latest version of the replaced file with the given name, such as leader-2.py
// for leader.py. It returns the zero Upload if uploads has no version of that file.
func LatestVersion(uploads []Upload, replaced string) Upload {
	for _, upload := range slices.Backward(uploads) {
		if withoutVersion(upload.As) == withoutVersion(replaced) {
			return upload
		}
	}
	return Upload{}
}

// isArchiveWithoutSources reports whether an upload is an archive that holds neither a source file nor
// another archive, or that cannot be opened.
func isArchiveWithoutSources(upload Upload) bool {
	if archive.Extension(upload.As) == "" {
		return false
	}
	items, err := archive.NewUnpacker(archive.DefaultLimits()).List(upload.Path)
	return err != nil || !slices.ContainsFunc(items, func(item archive.Item) bool {
		return toolchain.IsSource(sourceName(item.Name)) || archive.Extension(item.Name) != ""
	})
}

// areVersionsOfOneFile reports whether the uploads that have the given name, with or without a version
// number, are all versions of one file. That requires two things: the name without a number was uploaded
// or is imported by another source file, and no other source file mentions one of the numbered names.
func areVersionsOfOneFile(uploads []Upload, original string) bool {
	originalUploaded := false
	for _, upload := range uploads {
		if upload.As != original && withoutVersion(upload.As) == original && isMentioned(uploads, upload.As) {
			return false
		}
		originalUploaded = originalUploaded || upload.As == original
	}
	module := regexp.QuoteMeta(strings.ToValidUTF8(strings.TrimSuffix(original, filepath.Ext(original)), "\ufffd"))
	imports := regexp.MustCompile(`\b(?:import|from|include|require\w*|mod)\b[^\n]*\b` + module + `(?:[^-\w]|$)`)
	return originalUploaded || inOtherSources(uploads, original, imports.Match)
}

// originalName returns an upload's name without the version number that Canvas added, because the
// number would break imports and includes. The number is kept if the student seems to have chosen it:
// if another file mentions the numbered name, or another upload has the same name apart from the
// number.
func originalName(uploads []Upload, upload Upload) string {
	original := withoutVersion(upload.As)
	shared := slices.ContainsFunc(uploads, func(other Upload) bool { return other != upload && withoutVersion(other.As) == original })
	if !upload.Numbered || original == "" || original[0] == '.' || shared || original != upload.As && isMentioned(uploads, upload.As) {
		return upload.As
	}
	return original
}

func isMentioned(uploads []Upload, name string) bool {
	return inOtherSources(uploads, withoutVersion(name), func(text []byte) bool { return bytes.Contains(text, []byte(name)) })
}

// inOtherSources reports whether the function match returns true for the text of any uploaded source file.
// It skips the file whose name is given, and all numbered versions of that file.
func inOtherSources(uploads []Upload, original string, match func([]byte) bool) bool {
	return slices.ContainsFunc(uploads, func(other Upload) bool {
		if withoutVersion(other.As) == original || IsDocument(other.As) {
			return false
		}
		text, err := readFileStart(other.Path)
		return err == nil && bytes.IndexByte(text, 0) < 0 &&
			match([]byte(toolchain.CodeOf(sourceName(other.As), string(text))))
	})
}

// IsDocument reports whether a file is named like a report, a picture or data, and not like a program.
func IsDocument(name string) bool {
	const documents = ".pdf .txt .md .rst .tex .rtf .doc .docx .odt .pages .ppt .pptx .xls .xlsx .csv .htm .html " +
		".png .jpg .jpeg .gif .svg .heic .webp .mp4 .mov .trace .in .log .json"
	name = sourceName(name)
	return slices.Contains(strings.Fields(documents), strings.ToLower(filepath.Ext(name))) || strings.EqualFold(name, "LICENSE")
}
