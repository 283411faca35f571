package pages

import (
	"encoding/xml"
	"fmt"
	"io"

	"isrgrade/grader/report"
)

// WriteJUnit streams a class as JUnit XML, with one test suite per submission. If the iterator yields an error,
// WriteJUnit returns it and leaves the document unfinished.
func WriteJUnit(w io.Writer, results resultSeq) error {
	if _, err := io.WriteString(w, xml.Header+"<testsuites name=\"isrgrade\">\n"); err != nil {
		return err
	}
	for a, err := range results {
		if err != nil {
			return fmt.Errorf("read the results: %w", err)
		}
		suite := report.SuiteOptions{Name: a.DisplayName(), Score: a.Score(), HasNoScore: !a.HasScore()}
		if a.ID != "" && a.ID != suite.Name {
			suite.Name += " (" + a.ID + ")"
		}
		suite.Properties = []report.Fact{{Name: "late", Value: a.Late.String()}}
		if err := report.WriteJUnitSuite(w, a.Result, suite); err != nil {
			return err
		}
	}
	_, err := io.WriteString(w, "</testsuites>\n")
	return err
}
