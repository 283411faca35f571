package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"iter"
	"strconv"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// WriteJUnit writes a result as JUnit XML, with one test suite per stage. A fault of the program is a
// <failure>, and a failure of the grader itself (a judge error) is an <error>.
func WriteJUnit(w io.Writer, result result.Result) error {
	result = textfmt.MapStrings(result, textfmt.VisibleLines)
	return writeXML(w, xml.Header, xmlSuites{Name: "isrgrade " + result.Program, Suites: stageSuites(result)}, "")
}

// WriteClassJUnit streams a class as JUnit XML, with one test suite per submission. If the iterator yields
// an error, WriteClassJUnit returns it and leaves the document unfinished.
func WriteClassJUnit(w io.Writer, results iter.Seq2[result.Result, error]) error {
	if err := writeOutput(w, "JUnit XML", xml.Header+"<testsuites name=\"isrgrade\">\n"); err != nil {
		return err
	}
	for result, err := range results {
		if err != nil {
			return fmt.Errorf("read the results: %w", err)
		}
		if err := writeXML(w, "", submissionSuite(textfmt.MapStrings(result, textfmt.VisibleLines)), "  "); err != nil {
			return err
		}
	}
	return writeOutput(w, "JUnit XML", "</testsuites>\n")
}

// writeXML writes head, and then v as XML with the prefix before every line.
func writeXML(w io.Writer, head string, v any, prefix string) error {
	text, err := xml.MarshalIndent(v, prefix, "  ")
	if err != nil {
		return fmt.Errorf("write JUnit XML: %w", err)
	}
	return writeOutput(w, "JUnit XML", head+string(text)+"\n")
}

type xmlSuites struct {
	XMLName xml.Name   `xml:"testsuites"`
	Name    string     `xml:"name,attr"`
	Suites  []xmlSuite `xml:"testsuite"`
}

type xmlSuite struct {
	XMLName    xml.Name      `xml:"testsuite"`
	Name       string        `xml:"name,attr"`
	Tests      int           `xml:"tests,attr"`
	Failures   int           `xml:"failures,attr"`
	Errors     int           `xml:"errors,attr"`
	Skipped    int           `xml:"skipped,attr"`
	Time       xmlDuration   `xml:"time,attr"`
	Properties []xmlProperty `xml:"properties>property"`
	Cases      []xmlCase     `xml:"testcase"`
}

type xmlProperty struct {
	Name  string `xml:"name,attr"`
	Value string `xml:"value,attr"`
}

type xmlCase struct {
	Class   string      `xml:"classname,attr"`
	Name    string      `xml:"name,attr"`
	Time    xmlDuration `xml:"time,attr"`
	Failure *xmlFault   `xml:"failure"`
	Error   *xmlFault   `xml:"error"`
	Skipped *xmlSkipped `xml:"skipped"`
}

type xmlSkipped struct {
	Message string `xml:"message,attr"`
}

// xmlDuration is a duration in milliseconds. It appears in the XML as seconds.
type xmlDuration int64

// MarshalXMLAttr writes the duration in seconds, without rounding.
func (ms xmlDuration) MarshalXMLAttr(name xml.Name) (xml.Attr, error) {
	return xml.Attr{Name: name, Value: seconds(int64(ms))}, nil
}

type xmlFault struct {
	Type    string `xml:"type,attr"`
	Message string `xml:"message,attr"`
	Text    string `xml:",cdata"`
}

// stageSuites returns a suite for the whole submission (score, diagnosis, build), followed
// by one per stage.
func stageSuites(result result.Result) []xmlSuite {
	suites := []xmlSuite{summarySuite(result.Program, result)}
	for _, stage := range result.Stages {
		suite := xmlSuite{Name: wording.StageName(stage), Properties: points(stage.Score, stage.MaxScore)}
		for _, c := range result.Cases {
			if c.Stage == stage.ID {
				suite.add(junitCase(result, c))
			}
		}
		suites = append(suites, suite)
	}
	return suites
}

func submissionSuite(result result.Result) xmlSuite {
	suite := summarySuite(submissionName(result), result)
	if wording.IsAbsent(result) { // no case was run
		return suite
	}
	for _, c := range result.Cases {
		suite.add(junitCase(result, c))
	}
	return suite
}

// summarySuite returns the suite that describes the submission as a whole.
func summarySuite(name string, result result.Result) xmlSuite {
	suite := xmlSuite{Name: name, Properties: properties(result)}
	if test := gradingErrorCase(result); test != nil {
		suite.add(*test)
	}
	if line := wording.NotRunText(result); line != "" {
		suite.add(xmlCase{Class: result.Program, Name: "cases that were not run", Skipped: &xmlSkipped{line}})
	}
	return suite
}

func submissionName(result result.Result) string {
	name := wording.DisplayName(result)
	if result.ID != "" && result.ID != name {
		name += " (" + result.ID + ")"
	}
	return name
}

func (suite *xmlSuite) add(test xmlCase) {
	suite.Tests++
	if test.Failure != nil {
		suite.Failures++
	}
	if test.Error != nil {
		suite.Errors++
	}
	if test.Skipped != nil {
		suite.Skipped++
	}
	suite.Cases = append(suite.Cases, test)
	suite.Time += test.Time
}

// gradingErrorCase returns a test case for a judge error, a missing submission or a failed build, or nil.
func gradingErrorCase(r result.Result) *xmlCase {
	test := xmlCase{Class: r.Program}
	switch {
	case r.Error != "":
		test.Name = "grading"
		test.Error = &xmlFault{Type: string(result.JudgeError), Message: textfmt.Visible(r.Error), Text: r.Error}
	case wording.IsAbsent(r):
		test.Name = "submission"
		test.Failure = &xmlFault{Type: "no_submission", Message: textfmt.Visible(findings.Note(r))}
	case r.Build != nil:
		test.Name = "build"
		test.Failure = &xmlFault{Type: string(result.CompileFailed), Message: textfmt.Visible(r.Build.Reason), Text: buildText(r.Build)}
	default:
		return nil
	}
	return &test
}

func junitCase(r result.Result, c result.CaseResult) xmlCase {
	test := xmlCase{Class: r.Program + "." + c.Stage, Name: wording.CaseName(c), Time: xmlDuration(c.WallMS)}
	fault := &xmlFault{Type: string(c.Verdict), Message: textfmt.Visible(wording.FailureTitle(c)), Text: failureText(r, c)}
	switch c.Verdict {
	case result.Accepted:
	case result.JudgeError:
		test.Error = fault
	default:
		test.Failure = fault
	}
	return test
}

func properties(result result.Result) []xmlProperty {
	all := points(result.Score, result.MaxScore)
	for _, d := range diagnoses(result) {
		all = append(all, xmlProperty{string(d.Kind), d.summary})
	}
	if result.Edition != 0 {
		all = append(all, xmlProperty{"track", result.Track}, xmlProperty{"edition", strconv.Itoa(result.Edition)})
	}
	for _, property := range []xmlProperty{{"hidden_cases", wording.HiddenText(result)}, {"late", result.Late}, {"confinement", result.Confinement}} {
		if property.Value != "" {
			all = append(all, property)
		}
	}
	return all
}

func points(score, maxScore result.Points) []xmlProperty {
	return []xmlProperty{{"score", score.String()}, {"max_score", maxScore.String()}}
}
