package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strconv"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// WriteJUnit writes a result as JUnit XML, with one test suite per stage. A fault of the program is a
// <failure>, and a failure of the grader itself (a judge error) is an <error>.
func WriteJUnit(w io.Writer, result result.Result) error { return WriteJUnitWith(w, result, Options{}) }

// WriteJUnitWith is like [WriteJUnit], with options.
func WriteJUnitWith(w io.Writer, r result.Result, options Options) error {
	r, options = textfmt.MapStrings(r, textfmt.VisibleLines), textfmt.MapStrings(options, textfmt.VisibleLines)
	return writeXML(w, xml.Header, xmlSuites{Name: "isrgrade " + r.Program, Suites: stageSuites(r, options)}, "")
}

// SuiteOptions describe the suite that [WriteJUnitSuite] writes.
type SuiteOptions struct {
	Name       string
	Score      result.Points
	HasNoScore bool // the grader has failed, and the instructor has set no points
	Properties []Fact
}

// WriteJUnitSuite writes a result as a single <testsuite>, for a document that has one for each of many programs.
func WriteJUnitSuite(w io.Writer, r result.Result, options SuiteOptions) error {
	r = textfmt.MapStrings(r, textfmt.VisibleLines)
	suite := summarySuite(r, textfmt.MapStrings(options, textfmt.VisibleLines))
	if !wording.IsAbsent(r) {
		found := diagnoses(r)
		for _, c := range r.Cases {
			suite.add(junitCase(r, c, found, Options{}))
		}
	}
	return writeXML(w, "", suite, "  ")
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
func stageSuites(r result.Result, options Options) []xmlSuite {
	hasNoScore := r.Verdict == result.JudgeError
	suites := []xmlSuite{summarySuite(r, SuiteOptions{Name: r.Program, Score: r.Score, HasNoScore: hasNoScore})}
	found := diagnoses(r)
	for _, stage := range r.Stages {
		suite := xmlSuite{Name: wording.StageName(stage), Properties: points(stage.Score, stage.MaxScore, hasNoScore)}
		for _, c := range r.Cases {
			if c.Stage == stage.ID {
				suite.add(junitCase(r, c, found, options))
			}
		}
		suites = append(suites, suite)
	}
	return suites
}

// summarySuite returns the suite that describes the submission as a whole.
func summarySuite(result result.Result, options SuiteOptions) xmlSuite {
	suite := xmlSuite{Name: options.Name, Properties: properties(result, options)}
	if test := gradingErrorCase(result); test != nil {
		suite.add(*test)
	}
	if line := wording.NotRunText(result); line != "" {
		suite.add(xmlCase{Class: result.Program, Name: "cases that were not run", Skipped: &xmlSkipped{line}})
	}
	return suite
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

func junitCase(r result.Result, c result.CaseResult, found []diagnosis, options Options) xmlCase {
	test := xmlCase{Class: r.Program + "." + c.Stage, Name: wording.CaseName(c), Time: xmlDuration(c.WallMS)}
	if c.Verdict == result.Accepted {
		return test
	}
	fault := &xmlFault{Type: string(c.Verdict), Message: textfmt.Visible(wording.FailureTitle(c))}
	fault.Text = failureText(r, c, found, options)
	if c.Verdict == result.JudgeError {
		test.Error = fault
	} else {
		test.Failure = fault
	}
	return test
}

func properties(result result.Result, options SuiteOptions) []xmlProperty {
	all := points(options.Score, result.MaxScore, options.HasNoScore)
	for _, d := range diagnoses(result) {
		all = append(all, xmlProperty{string(d.Kind), d.summary})
	}
	if result.Edition != 0 {
		all = append(all, xmlProperty{"track", result.Track}, xmlProperty{"edition", strconv.Itoa(result.Edition)})
	}
	hidden := Fact{Name: "hidden_cases", Value: wording.HiddenText(result)}
	confinement := Fact{Name: "confinement", Value: result.Confinement}
	for _, fact := range slices.Concat([]Fact{hidden}, options.Properties, []Fact{confinement}) {
		if fact.Value != "" {
			all = append(all, xmlProperty(fact))
		}
	}
	return all
}

func points(score, maxScore result.Points, hasNoScore bool) []xmlProperty {
	if hasNoScore {
		return []xmlProperty{{"max_score", maxScore.String()}}
	}
	return []xmlProperty{{"score", score.String()}, {"max_score", maxScore.String()}}
}
