package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// stagedPrograms returns a model-written solution as it was after each stage, beginning with the starter. In its file,
// each line begins with the first and the last stage after which the program had that line. An = between them marks a
// line of the first exercise, which a student who extends that solution has from the start.
func stagedPrograms(t *testing.T, track string, extends bool) []string {
	text, err := os.ReadFile(filepath.Join("testdata/stages", track+".txt"))
	if err != nil {
		t.Fatal(err)
	}
	programs := make([]string, 10)
	for line := range strings.Lines(string(text)) {
		first := line[0]
		if extends && line[1] == '=' {
			first = '1'
		}
		for stage := first; stage <= line[2]; stage++ {
			programs[stage-'0'] += line[len("1-2 "):]
		}
	}
	return slices.DeleteFunc(programs, func(program string) bool { return program == "" })
}

// The integration tier takes two steps in the middle of isr, and the last but one of each further track.
func TestIntegrationCheckTellsTheTruthAtEveryStage(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, track := range tracks.IDs() {
		t.Run(track, func(t *testing.T) {
			t.Parallel()
			programs := stagedPrograms(t, track, false /* extends */)
			switch {
			case tier.Large():
			case track == tracks.Default:
				programs = programs[3:5]
			default:
				programs = programs[len(programs)-2 : len(programs)-1]
			}
			dir := t.TempDir()
			needTools(t, writeFile(t, dir, "leader.py", programs[0]))
			var last result.Result
			for step, graded := range gradeAsClass(t, track, programs) {
				file := writeFile(t, dir, "leader.py", programs[step])
				checkSummary(t, call(t, "check", "--track", track, file).out, last, graded.Result)
				if graded.NextStage != "" && (tier.Large() || step == 1) {
					checkShownChanges(t, programs[step], graded.Result, "--stage", graded.NextStage)
				}
				if graded.NextStage != "" && tier.Large() {
					checkShownChanges(t, programs[step], graded.Result)
				}
				last = graded.Result
			}
			if tier.Large() && last.Verdict != result.Accepted {
				t.Errorf("the last step has %s points", last.Score)
			}
		})
	}
}

// The integration tier takes the two steps at which the diagnosis alone would name a fault.
func TestIntegrationAnUnwrittenStageIsNotCalledAFault(t *testing.T) {
	tier.IntegrationAndEval(t)
	needTools(t, "leader.py")
	for _, row := range []struct {
		track   string
		extends bool
		quick   []int
	}{
		{"isr", false, nil}, {"produce", false, nil}, {"produce", true, []int{0}},
		{"kafka", false, []int{6}}, {"failover", false, nil},
	} {
		programs := stagedPrograms(t, row.track, row.extends)
		for step, program := range programs[:len(programs)-1] {
			if !tier.Large() && !slices.Contains(row.quick, step) {
				continue
			}
			t.Run(fmt.Sprintf("%s/%t/%d", row.track, row.extends, step), func(t *testing.T) {
				t.Parallel()
				report := call(t, "check", "--track", row.track, writeFile(t, t.TempDir(), "leader.py", program)).out
				_, summary, _ := strings.Cut(strings.Join(strings.Fields(report), " "), "Summary ")
				if !strings.Contains(summary, "Next: ") ||
					regexp.MustCompile(`Fix first|crash|likely`).MatchString(summary) {
					t.Errorf("want only the next stage, but the summary is: %s", summary)
				}
			})
		}
	}
}

func gradeAsClass(t *testing.T, track string, programs []string) []assessment.Assessment {
	class := t.TempDir()
	for step, program := range programs {
		writeFile(t, class, fmt.Sprintf("step%d.py", step), program)
	}
	return gradeFolder(t, class, "--track", track)
}

// gradeFolder runs batch on a folder of submissions.
func gradeFolder(t *testing.T, class string, flags ...string) (results []assessment.Assessment) {
	out := filepath.Join(t.TempDir(), "graded")
	done := call(t, slices.Concat([]string{"batch", noSettings}, flags, []string{class, "-o", out})...)
	file, err := os.Open(filepath.Join(out, "results.json"))
	if err != nil {
		t.Fatal(err, done.errOut)
	}
	defer file.Close()
	results, _, err = assessment.ReadClass(file)
	if err != nil {
		t.Fatal(err)
	}
	return results
}

// passesOnlyIn counts the cases that pass in a and fail in b.
func passesOnlyIn(a, b result.Result) (count int) {
	for i := range min(len(a.Cases), len(b.Cases)) {
		if a.Cases[i].Verdict == result.Accepted && b.Cases[i].Verdict != result.Accepted {
			count++
		}
	}
	return count
}

// checkSummary compares each number in a report's summary with the results of batch.
func checkSummary(t *testing.T, report string, last, now result.Result) {
	t.Helper()
	_, summary, _ := strings.Cut(strings.Join(strings.Fields(report), " "), "Summary ")
	want := []string{now.Score.String() + " of 100 points"}
	if last.Cases != nil {
		want = append(want, fmt.Sprintf("Last time: %s points. %d more case", last.Score, passesOnlyIn(now, last)))
	}
	checkContains(t, summary, want...)
	_, example, _ := strings.Cut(report, "\n  input ")
	maxRows := 24
	if now.Track == "failover" { // The reasons for one election take up to eight rows, and a report never cuts them.
		maxRows = 25
	}
	if now.Step != nil && strings.Count(example, "\n") > maxRows {
		t.Errorf("the example of the next stage is not within the last %d rows:\n%s", maxRows, report)
	}
	complete := slices.IndexFunc(now.Stages, func(s result.StageResult) bool { return s.Passed < s.Cases })
	said := regexp.MustCompile(`(\d+) stages? \w+ complete`).FindStringSubmatch(summary)
	if said != nil && said[1] != strconv.Itoa(complete) {
		t.Errorf("%d stages are complete, but the summary is: %s", complete, summary)
	}
	if strings.Contains(summary, "that passed") || strings.Contains(report, "not run") {
		t.Errorf("a finished stage is no step back, and every case must run:\n%s", report)
	}
}

// checkShownChanges applies each change that check shows, and requires that it breaks no case.
func checkShownChanges(t *testing.T, program string, graded result.Result, flags ...string) {
	t.Helper()
	dir := t.TempDir()
	args := []string{"check", "--json", "--show-fix", "--track", graded.Track, writeFile(t, dir, "leader.py", program)}
	r, err := result.ReadJSON(strings.NewReader(callWithSearch(t, append(args, flags...)...).out))
	if err != nil {
		t.Fatal(err)
	}
	slices.SortFunc(r.Locations, func(a, b result.Location) int { return b.Line - a.Line })
	for _, shown := range r.Locations {
		if shown.Patch == nil {
			continue
		}
		lines := strings.Split(program, "\n")
		for _, l := range r.Locations {
			if l.Patch == shown.Patch || l.Joint && shown.Joint {
				lines = slices.Replace(lines, l.Patch.Line-1, l.Patch.Line-1+l.Patch.Delete, l.Patch.Insert...)
			}
		}
		changed, _ := checkJSON(t, "--track", graded.Track, writeFile(t, dir, "changed.py", strings.Join(lines, "\n")))
		if broken := passesOnlyIn(graded, changed); broken > 0 {
			t.Errorf("before %s, with %v, the change %q breaks %d cases", graded.NextStage, flags, shown.Fix, broken)
		}
	}
}

// An edit of the first branch makes the cases of stage 4 pass, but breaks stage 3.
func TestIntegrationAChangeBreaksNoCaseOutsideTheSelection(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	const file = "submissions/isr/wrong_answer/no-second-branch.py"
	needTools(t, filepath.Join(root, file))
	program, err := os.ReadFile(filepath.Join(root, file))
	if err != nil {
		t.Fatal(err)
	}
	graded, _ := checkJSON(t, file)
	checkShownChanges(t, string(program), graded, "--stage", "4")
}
