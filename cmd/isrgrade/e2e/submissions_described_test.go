package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// description is the expected diagnosis in the first comment of a program in described/: its
// mistakes, those that partly apply, and the stages not begun. unknown is set if the program
// has a fault that is not in the catalogue.
type description struct {
	expect, partly, notBegun []string
	unknown                  bool
}

// describedBy reads the lines `expect: ID...`, `partly: ID...` and `not begun: STAGE...`
// of a program's first comment.
func describedBy(t *testing.T, file string) description {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, file))
	if err != nil {
		t.Fatal(err)
	}
	var d description
	for line := range strings.Lines(string(text)) {
		comment, is := strings.CutPrefix(line, commentOf(file))
		if !is {
			break
		}
		label, rest, _ := strings.Cut(strings.TrimSpace(comment), ":")
		switch label {
		case "expect":
			d.expect = append(d.expect, strings.Fields(rest)...)
		case "partly":
			d.partly = append(d.partly, strings.Fields(rest)...)
		case "not begun":
			d.notBegun = strings.Fields(rest)
		}
	}
	if len(d.expect)+len(d.notBegun) == 0 {
		t.Fatalf("%s does not begin with a comment `expect: ID...`", file)
	}
	if at := slices.Index(d.expect, "unknown"); at >= 0 {
		d.unknown, d.expect = true, slices.Delete(d.expect, at, at+1)
	}
	return d
}

func commentOf(file string) string {
	if filepath.Ext(file) == ".py" {
		return "#"
	}
	return "//"
}

// mismatches returns the ways in which result differs from the description.
func (d description) mismatches(r result.Result) []string {
	var wrong []string
	named := idsOf(r.Mistakes)
	for _, id := range d.expect {
		if !slices.Contains(named, id) && !slices.ContainsFunc(r.PrintsTheSame, func(ids []string) bool { return slices.Contains(ids, id) }) {
			wrong = append(wrong, id+" is not named")
		}
	}
	for _, claim := range r.Mistakes {
		switch {
		case claim.ByEffect: // a trace proves it, whatever the program's author meant
		case !slices.Contains(d.expect, claim.ID) && !slices.Contains(d.partly, claim.ID) && !d.namesEquivalent(r):
			wrong = append(wrong, claim.ID+" is named")
		case claim.Certain && d.unknown:
			wrong = append(wrong, claim.ID+" is claimed for certain")
		}
	}
	for _, stage := range d.notBegun {
		if !slices.Contains(r.NotBegun, stage) {
			wrong = append(wrong, stage+" is not reported as not begun")
		}
	}
	return wrong
}

// namesEquivalent reports whether the result lists the expected mistakes as printing the same output as
// those that it names.
func (d description) namesEquivalent(r result.Result) bool {
	return slices.ContainsFunc(r.PrintsTheSame, func(ids []string) bool {
		return !d.unknown && slices.Equal(slices.Sorted(slices.Values(ids)), slices.Sorted(slices.Values(d.expect)))
	})
}

func idsOf(claims []result.Claim) []string {
	var ids []string
	for _, claim := range claims {
		ids = append(ids, claim.ID)
	}
	return ids
}

// The eval tier checks all of them, with the binary.
func TestIntegrationDescribedProgramsGetTheNamesInTheirFirstComment(t *testing.T) {
	tier.Integration(t)
	const every = 3
	for i, file := range submissionsIn(t, "wrong_answer/described") {
		if filepath.Ext(file) != ".py" || i%every != 0 {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			r := gradeInInterpreter(t, tracks.Default, file)
			checkPlaygroundLinks(t, r)
			if r.Verdict != result.WrongAnswer {
				t.Errorf("verdict %s, want wrong_answer", r.Verdict)
			}
			for _, mismatch := range describedBy(t, file).mismatches(r) {
				t.Errorf("%s; named %v, certain %v, equivalent %v, likeness %v", mismatch, idsOf(r.Mistakes),
					len(r.Mistakes) > 0 && r.Mistakes[0].Certain, r.PrintsTheSame, r.Likeness)
			}
		})
	}
}

// fastExtensions are extensions of languages in which a program starts in a
// millisecond; the eval tier checks all programs with the built binary.
var fastExtensions = []string{".c"}

func TestIntegrationTheBinaryDiagnosesDescribedPrograms(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, file := range tier.EveryNth(6, submissionsIn(t, "wrong_answer/described")) {
		if !tier.Large() && !slices.Contains(fastExtensions, filepath.Ext(file)) {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			needTools(t, file)
			r, done := checkJSON(t, file)
			checkPlaygroundLinks(t, r)
			if done.status != exit.Failed || r.Verdict != result.WrongAnswer {
				t.Errorf("status %d, verdict %s; want 1, wrong_answer", done.status, r.Verdict)
			}
			for _, mismatch := range describedBy(t, file).mismatches(r) {
				t.Errorf("%s; named %v, likeness %v", mismatch, idsOf(r.Mistakes), r.Likeness)
			}
		})
	}
}
