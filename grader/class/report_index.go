package class

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/grader/internal/admin/statefile"
)

// reportIndex records what the reports were made from, so that a run that changes nothing need
// not rewrite them.
type reportIndex struct {
	Inputs  string           `json:"of"`    // a digest of everything the reports depend on
	Files   map[string]int64 `json:"files"` // sizes in bytes, by path in the output folder
	Summary Summary          `json:"summary"`
}

const reportIndexFile = "reports.json"

// reportsVersion is hashed with the inputs of the reports, so that changing it forces the reports to be
// rewritten. An ordinary run notices a new release by the digest of its own executable. [Merge] cannot,
// because it knows only the digest of the executable that graded the parts of the class.
const reportsVersion = "5"

// reportInputsDigest hashes the inputs of the reports: the manifest, which describes the run, the commands and
// the current results.
func (s *session) reportInputsDigest(m manifest) (string, error) {
	m.Date, m.Settings, m.Named = "", nil, nil // none of them is a reason to rewrite the reports
	text, err := json.Marshal([]any{m, s.facts.Commands})
	if err != nil {
		return "", fmt.Errorf("hash the run's manifest: %w", err)
	}
	hash := sha256.New()
	hash.Write([]byte(reportsVersion))
	hash.Write(text)
	for _, entry := range s.entries {
		// A stored result is identified by the digest of its inputs and by its offset in the file of results.
		// Comparing that digest with the current one shows whether the result is outdated.
		at := s.journal.ByID[entry.ID]
		fmt.Fprintf(hash, "%q %x %d %t\n", entry.ID, at.KeyDigest, at.Offset, at.KeyDigest == s.keys[entry.ID].Digest())
	}
	return hex.EncodeToString(hash.Sum(nil)), nil
}

// storedReportIndex returns the index in an output folder; the zero value if it cannot be read.
func storedReportIndex(out string) reportIndex {
	var index reportIndex
	text, err := os.ReadFile(filepath.Join(out, stateFolder, reportIndexFile))
	if err != nil || json.Unmarshal(text, &index) != nil {
		return reportIndex{}
	}
	return index
}

// upToDateSummary returns the stored summary of the reports in out. It also reports whether all of them
// exist and were made from inputs with the given digest.
func upToDateSummary(out, inputs string) (Summary, bool) {
	before := storedReportIndex(out)
	if before.Inputs != inputs {
		return Summary{}, false
	}
	for name, size := range before.Files {
		if info, err := os.Stat(filepath.Join(out, name)); err != nil || info.Size() != size {
			return Summary{}, false
		}
	}
	return before.Summary, true
}

// writeReportIndex records the digest of the inputs and the size of each report. It must be called
// after all reports are written.
func writeReportIndex(out, inputs string, summary Summary) error {
	files := map[string]int64{}
	paths, err := filepath.Glob(filepath.Join(out, PageFolder, "*.html"))
	if err != nil {
		return fmt.Errorf("list the pages: %w", err)
	}
	for _, name := range []string{JSONFile, CSVFile, JUnitFile, IndexFile} {
		paths = append(paths, filepath.Join(out, name))
	}
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			return fmt.Errorf("check a report: %w", err)
		}
		name, err := filepath.Rel(out, path)
		if err != nil {
			return fmt.Errorf("check a report: %w", err)
		}
		files[name] = info.Size()
	}
	text, err := json.Marshal(reportIndex{inputs, files, summary})
	if err != nil {
		return fmt.Errorf("write the report index: %w", err)
	}
	return statefile.Write(filepath.Join(out, stateFolder, reportIndexFile), append(text, '\n'))
}
