// Package library does each job of library.md as a program outside isrgrade does; .ci/library runs it.
// It was written against release 1.18.0. If it has to change, a promise to such programs is broken.
package library

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// grade grades a program of the clone's folder submissions/isr. The cases of the stage 3-shrink are hidden.
func grade(t *testing.T, name string) result.Result {
	t.Helper()
	exercise, found := tracks.Find("isr")
	if !found {
		t.Fatal("the exercise isr is missing")
	}
	builtIn, err := exercise.BuiltIn()
	must(t, err)
	parts := grader.StageParts(&exercise.Track, builtIn)
	parts[slices.IndexFunc(parts, func(part grader.Part) bool { return part.ID == "3-shrink" })].Hidden = true
	suite, err := grader.NewSuite(&exercise, parts)
	must(t, err)
	sandbox, err := runner.Open(t.Context(), runner.Options{})
	must(t, err)
	defer sandbox.Close()

	g := submission.Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}}
	program := toolchain.Submission{Path: filepath.Join(os.Getenv("ISRGRADE_CLONE"), "submissions", "isr", name)}
	graded, err := g.Grade(t.Context(), []runner.Runner{sandbox}, program, filepath.Base(name), nil)
	must(t, err)
	return graded
}

func findTrack(id string) (cases.Track, bool) {
	exercise, found := tracks.Find(id)
	return exercise.Track, found
}

func TestARightProgramGetsAllPoints(t *testing.T) {
	r := grade(t, "accepted/leader.c")
	if r.Verdict != result.Accepted || r.Score != r.MaxScore || r.Score.String() != "100" {
		t.Errorf("got %s with %s of %s points", r.Verdict, r.Score, r.MaxScore)
	}
}

func TestAWrongProgramIsDiagnosedConcealedAndReported(t *testing.T) {
	r := grade(t, "wrong_answer/shrink-at-limit.c")
	if r.Verdict != result.WrongAnswer || len(r.Mistakes) == 0 || r.Mistakes[0].ID != "shrink-at-limit" {
		t.Fatalf("got %s with the mistakes %v", r.Verdict, r.Mistakes)
	}
	showsOutput := func(c result.CaseResult) bool { return c.Hidden && c.Actual != "" }
	shown := result.Conceal(r, result.ShowHint)
	if !slices.ContainsFunc(r.Cases, showsOutput) || slices.ContainsFunc(shown.Cases, showsOutput) {
		t.Error("only the whole result must have the output of hidden cases")
	}
	for format, write := range map[string]func(io.Writer) error{
		"text":  func(w io.Writer) error { return report.WriteText(w, shown, report.TextOptions{}) },
		"HTML":  func(w io.Writer) error { return report.WriteHTML(w, shown, findTrack) },
		"JSON":  func(w io.Writer) error { return report.WriteJSON(w, shown) },
		"JUnit": func(w io.Writer) error { return report.WriteJUnit(w, shown) },
		"TAP":   func(w io.Writer) error { return report.WriteTAP(w, shown) },
		"SARIF": func(w io.Writer) error { return report.WriteSARIF(w, shown) },
	} {
		var text strings.Builder
		must(t, write(&text))
		if !strings.Contains(text.String(), "shrink-at-limit") || format == "JSON" && !json.Valid([]byte(text.String())) {
			t.Errorf("the report in %s is:\n%s", format, &text)
		}
	}
}

func TestASandboxHasTheLevelThatWasAskedFor(t *testing.T) {
	self, err := os.Executable()
	must(t, err)
	sandbox, err := runner.Open(t.Context(), runner.Options{Level: runner.LevelLimits, Executable: self})
	must(t, err)
	defer sandbox.Close()
	if level := sandbox.Confinement().Level; level != runner.LevelLimits {
		t.Errorf("got the level %s", level)
	}
}
