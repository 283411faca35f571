package report

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"io"
	"net/url"
	"path"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// WriteSARIF writes a result as SARIF 2.1.0, the format that code scanning tools read. Each problem of
// the program becomes a SARIF result. Each diagnosed fault also becomes a SARIF rule, whose help text
// gives the correct behavior and the hint. The points are stored as properties of the SARIF run.
func WriteSARIF(w io.Writer, result result.Result) error {
	// Paths must be relative to the project, wherever it was graded.
	result = textfmt.MapStrings(withoutAbsoluteFolder(result), textfmt.VisibleLines)
	run := sarifRun{
		Tool:        sarifTool{sarifDriver{Name: "isrgrade", Version: result.Grader, Rules: sarifRules(result)}},
		Invocations: []sarifInvocation{{Successful: result.Error == "", Notifications: sarifFaults(result)}},
		Results:     []sarifResult{},
		Properties:  propertiesOf(result),
	}
	for _, f := range problems(result) {
		region := sarifRegion{StartLine: f.line, StartColumn: 1, EndLine: f.line, EndColumn: 2}
		run.Results = append(run.Results, sarifResult{
			RuleID: f.rule, Level: f.level(), Message: sarifText{wording.Clip(f.message, maxAnnotationText)},
			Locations:    []sarifLocation{{sarifPhysical{sarifArtifact{(&url.URL{Path: f.file}).String()}, region}}},
			Fingerprints: fingerprintsOf(f),
		})
	}
	return writeDocument(w, "SARIF", sarifLog{"https://json.schemastore.org/sarif-2.1.0.json", "2.1.0", []sarifRun{run}})
}

func withoutAbsoluteFolder(result result.Result) result.Result {
	if !path.IsAbs(result.Program) {
		return result
	}
	result = textfmt.MapStrings(result, withoutFolderOf(result))
	if len(result.Sources) > 0 { // the program is a folder
		result.Program = "." // paths in the report are relative to that folder
	}
	return result
}

// fingerprintsOf returns a hash by which GitHub recognizes the same finding in later commits. The hash
// leaves out the line number and the message, because those can change while the fault remains.
func fingerprintsOf(f finding) sarifFingerprints {
	sum := sha256.Sum256([]byte(f.rule + "\x00" + f.discriminator + "\x00" + f.file))
	// GitHub writes such a fingerprint as "HASH:N", where N numbers the occurrences of the same hash.
	return sarifFingerprints{fmt.Sprintf("%x:1", sum[:8])}
}

type sarifLog struct {
	Schema  string     `json:"$schema"`
	Version string     `json:"version"`
	Runs    []sarifRun `json:"runs"`
}

type sarifRun struct {
	Tool        sarifTool         `json:"tool"`
	Invocations []sarifInvocation `json:"invocations"`
	Results     []sarifResult     `json:"results"`
	Properties  sarifProperties   `json:"properties"`
}

type sarifTool struct {
	Driver sarifDriver `json:"driver"`
}

type sarifDriver struct {
	Name    string      `json:"name"`
	Version string      `json:"version,omitempty"`
	Rules   []sarifRule `json:"rules"`
}

type sarifRule struct {
	ID    string    `json:"id"`
	Short sarifText `json:"shortDescription"`
	Full  sarifText `json:"fullDescription"`
	Help  sarifText `json:"help"`
}

type sarifText struct {
	Text string `json:"text"`
}

type sarifInvocation struct {
	Successful    bool                `json:"executionSuccessful"`
	Notifications []sarifNotification `json:"toolExecutionNotifications,omitempty"`
}

type sarifNotification struct {
	Level   string    `json:"level"`
	Message sarifText `json:"message"`
}

type sarifResult struct {
	RuleID       string            `json:"ruleId"`
	Level        string            `json:"level"`
	Message      sarifText         `json:"message"`
	Locations    []sarifLocation   `json:"locations"`
	Fingerprints sarifFingerprints `json:"partialFingerprints"`
}

type sarifFingerprints struct {
	Primary string `json:"primaryLocationLineHash"`
}

type sarifLocation struct {
	Physical sarifPhysical `json:"physicalLocation"`
}

type sarifPhysical struct {
	Artifact sarifArtifact `json:"artifactLocation"`
	Region   sarifRegion   `json:"region"`
}

type sarifArtifact struct {
	URI string `json:"uri"`
}

// sarifRegion is a range of source text. GitHub requires all four numbers, but only the line of a fault is
// known, so the range is always the first character of that line.
type sarifRegion struct {
	StartLine   int `json:"startLine"`
	StartColumn int `json:"startColumn"`
	EndLine     int `json:"endLine"`
	EndColumn   int `json:"endColumn"`
}

type sarifProperties struct {
	Score       result.Points `json:"score"`
	MaxScore    result.Points `json:"max_score"`
	Confinement string        `json:"confinement,omitempty"`
	HiddenCases int           `json:"hidden_cases"`
	Track       string        `json:"track,omitempty"` // only together with the edition
	Edition     int           `json:"edition,omitempty"`
}

func propertiesOf(r result.Result) sarifProperties {
	p := sarifProperties{Score: r.Score, MaxScore: r.MaxScore, Confinement: r.Confinement, HiddenCases: r.HiddenCases}
	if r.Edition != 0 {
		p.Track, p.Edition = r.Track, r.Edition
	}
	return p
}

// sarifRules returns each rule that the findings refer to, once.
func sarifRules(r result.Result) []sarifRule {
	rules := []sarifRule{}
	listed := func(id string) bool {
		return slices.ContainsFunc(rules, func(rule sarifRule) bool { return rule.ID == id })
	}
	for _, d := range diagnoses(r) {
		if !listed(d.rule) {
			rules = append(rules, newSARIFRule(d.rule, d.title, d.description, d.details))
		}
	}
	for _, f := range problems(r) {
		switch {
		case listed(f.rule):
		case f.rule == warningRule:
			rules = append(rules, newSARIFRule(f.rule, "Compiler warning", "The program fails, and this warning may point to the fault.",
				"Run isrgrade check on the program to see a trace that fails."))
		case strings.HasPrefix(f.rule, locationRulePrefix):
			rules = append(rules, newSARIFRule(f.rule, f.title(), "The program is probably wrong at this line.",
				"Run isrgrade check on the program to see a trace that fails."))
		default:
			rules = append(rules, verdictRule(result.Verdict(f.rule)))
		}
	}
	return rules
}

// newSARIFRule returns a rule with the given texts. GitHub rejects a rule with an empty text, so an empty
// argument is replaced by the nearest non-empty argument before it.
func newSARIFRule(id, short, full, help string) sarifRule {
	short = cmp.Or(short, id)
	return sarifRule{id, sarifText{short}, sarifText{cmp.Or(full, short)}, sarifText{cmp.Or(help, full, short)}}
}

func verdictRule(verdict result.Verdict) sarifRule {
	short := wording.VerdictText(verdict)
	if verdict == result.CompileFailed {
		return newSARIFRule(string(verdict), short, "The program could not be built.",
			"Run isrgrade check on the program to see the compiler's output.")
	}
	return newSARIFRule(string(verdict), short, "A case failed: "+short+".",
		"Run "+suggest.Example("check --case NAME")+" on the program to see the trace and the expected output.")
}

func sarifFaults(result result.Result) []sarifNotification {
	if result.Error == "" {
		return nil
	}
	return []sarifNotification{{"error", sarifText{"the grader failed: " + result.Error}}}
}
