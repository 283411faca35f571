package outfile

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases/tracks"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
	"isrgrade/reference"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain"
)

// A log can hold any text, so this file recognizes a user's work, and takes all other text for a log.

// kindOfWork says what a user would lose with the named file, such as "a source file". It returns "" for a log, and for
// a file that is empty or does not exist.
func kindOfWork(name string) string {
	info, err := os.Stat(name)
	switch {
	case err == nil && info.IsDir():
		return "a folder"
	case err != nil || isBlank(name, info.Size()):
		return ""
	case OutputFolderOf(name) != "":
		return "a file of an output folder"
	default:
		return cmp.Or(kindByName(name), kindByName(osfile.RealPath(name)), kindByContent(head(name)))
	}
}

// isBlank reports whether a file has at most what an editor or "echo" puts into an empty one.
func isBlank(name string, size int64) bool {
	const maxSize = 64
	if size == 0 || size > maxSize {
		return size == 0
	}
	text := head(name)
	return text != nil && len(bytes.TrimSpace(text)) == 0
}

func kindByName(name string) string {
	base := strings.ToLower(filepath.Base(name))
	extension := filepath.Ext(base)
	projectFiles := []string{
		"makefile", "gnumakefile", "cmakelists.txt", "go.mod", "go.sum", "pom.xml", "package.json", "tsconfig.json",
		"requirements.txt", "dockerfile", ".gitignore", ".isrgrade-export.json", toolchain.CourseManifest,
	}
	_, noInput := os.Stat(strings.TrimSuffix(name, filepath.Ext(name)) + ".in")
	switch {
	case extension == ".bak", extension == ".orig":
		return "a backup"
	case toolchain.IsSource(name), toolchain.IsSource(base), portability.IsOtherLanguage(base):
		return "a source file"
	case slices.Contains(projectFiles, base):
		return "a file of a project"
	case slices.Contains([]string{".yaml", ".yml", ".toml", ".gradle", ".kts", ".csproj"}, extension):
		return "a settings file"
	case slices.Contains([]string{".trace", ".in", ".ans"}, extension), extension == ".out" && noInput == nil:
		return "a case"
	case slices.Contains([]string{".csv", ".tsv", ".md", ".tex", ".pdf", ".html", ".htm"}, extension):
		return "a document"
	default:
		return ""
	}
}

func kindByContent(text []byte) string {
	firstWord := regexp.MustCompile(`\A(?:\s|#.*)*(\S*)`).FindSubmatch(text)[1] // after any comments
	switch {
	case bytes.IndexByte(text, 0) >= 0:
		return "a binary file"
	case bytes.HasPrefix(text, []byte("#!")):
		return "a script"
	case slices.Contains([]string{"track:", "dialect:", "suites:", "weights:", "limits:"}, string(firstWord)):
		return "a settings file"
	}
	for _, track := range tracks.All() {
		isFirst := func(line reference.HeaderLine) bool { return line.Name == string(firstWord) }
		if slices.ContainsFunc(track.Grammar.Header, isFirst) {
			return "a trace"
		}
	}
	return ""
}

// isReport reports whether a file begins like one of our reports. It knows only the formats that may be saved under the
// name of a document, or among the inputs. The others count as logs.
func isReport(name string) bool {
	starts := []string{
		// The text report begins like "leader.py (Python, exercise isr, 6 cases)", and goes on with points or its summary.
		`[^#\n]* \((?:[^,\n]+, )?exercise (?:` + strings.Join(tracks.IDs(), "|") + `), \d+ cases?(?:, .+)?\)\r?\n` +
			`(?ms:.*^(?:  total +[\d.]+ of [\d.]+|Summary\r?\n  ))`,
		`\{\s*"schema": "isrgrade/`, `TAP version \d`, `::stop-commands::`,
		`<!DOCTYPE html>(?s:.{1,100})"Content-Security-Policy" content="default-src &#39;none&#39;`,
	}
	isSource := toolchain.IsSource(name) // its first comment may quote a report
	return !isSource && regexp.MustCompile(`\A(`+strings.Join(starts, "|")+`)`).Match(head(name))
}

// head returns the beginning of a regular file as UTF-8, or nil.
func head(name string) []byte {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	file, err := os.Open(name)
	if err != nil {
		return nil
	}
	defer file.Close()
	text, _ := io.ReadAll(io.LimitReader(inputfile.DecodingReader(file), 16<<10)) // a part is enough to judge by
	return text
}
