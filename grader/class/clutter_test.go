package class

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// placeFunc returns where a platform puts a student's upload. Only some layouts keep attempts.
type placeFunc func(student, attempt, upload int, name string) string

func places() map[string]placeFunc {
	return map[string]placeFunc{
		"plain": func(s, _, _ int, name string) string { return fmt.Sprintf("%d/%s", s, name) },
		"Canvas": func(s, _, u int, name string) string {
			return fmt.Sprintf("student%c_%d_%d_%s", 'a'+s%26, s, 9000+100*(s%10)+u, name)
		},
		"Moodle": func(s, _, _ int, name string) string { return fmt.Sprintf("A B_%d_assignsubmission_file/%s", s, name) },
		"Blackboard": func(s, a, _ int, name string) string {
			return fmt.Sprintf("HW_%d_attempt_2026-03-0%d-10-00-00_%s", s, a, name)
		},
		"Brightspace": func(s, a, _ int, name string) string {
			return fmt.Sprintf("%d-62 - A B - Mar %d, 2026 930 AM/%s", s, a, name)
		},
		"Sakai":      func(s, _, _ int, name string) string { return fmt.Sprintf("B, A(%d)/Einreichungsanhange/%s", s, name) },
		"Gradescope": func(s, _, _ int, name string) string { return fmt.Sprintf("submission_%d/%s", s, name) },
		"GitHub":     func(s, _, _ int, name string) string { return fmt.Sprintf("hw-%d/%s", s, name) },
	}
}

// clutteredUploads draws a right program, perhaps packed, and other uploads, in a random order.
func clutteredUploads(t *testing.T, r *rapid.T) (names []string, contents map[string]string) {
	name := rapid.SampledFrom([]string{"leader.sh", "final.sh", "task-1.sh", "leader.sh.txt"}).Draw(r, "name")
	text := makes()
	for depth := range rapid.IntRange(0, 3).Draw(r, "archives") {
		inside := rapid.SampledFrom([]string{"", "hw/", "a/b/"}).Draw(r, "folder")
		name, text = fmt.Sprintf("code%d.zip", depth), string(zipOf(t, packed{name: inside + name, mode: 0o755, text: text},
			packed{name: inside + "__pycache__/main.sh", text: makes("never-shrinks")}, packed{name: "README.md"}))
	}
	clutter := map[string]string{
		"report.pdf": "%PDF", "plot.sh": script(playsCrash), "main.sh": makes("shrink-at-limit"), "task-2.sh": script(playsEcho), "data.gz": "x",
		"old.zip": string(zipOf(t, packed{name: "leader.sh", text: makes("never-shrinks")})),
	}
	names = rapid.SliceOfDistinct(rapid.SampledFrom(slices.Sorted(maps.Keys(clutter))), rapid.ID).Draw(r, "clutter")
	clutter[name] = text
	return rapid.Permutation(append(names, name)).Draw(r, "order"), clutter
}

func TestClutterCostsTheOwnerNothingAndChangesNoOtherRow(t *testing.T) {
	for layout, place := range places() {
		t.Run(layout, func(t *testing.T) {
			t.Parallel()
			others := map[string]string{place(102, 1, 0, "leader.sh"): makes("never-shrinks"), place(103, 1, 0, "leader.sh"): makes()}
			switch layout {
			case "Gradescope":
				others["submission_metadata.yml"] = "submission_101: {}\nsubmission_102: {}\nsubmission_103: {}\n"
			case "GitHub":
				others["hw-101/.git/HEAD"], others["hw-102/.git/HEAD"], others["hw-103/.git/HEAD"] = "", "", ""
			}
			s := newClassroom(t, others)
			s.run()
			before, out := s.results(), s.plan.Out
			for seed := range 12 {
				files := rapid.Custom(func(r *rapid.T) map[string]string {
					files := maps.Clone(others)
					names, contents := clutteredUploads(t, r)
					for i, name := range names {
						files[place(101, 2, 1+i, name)] = contents[name]
					}
					if rapid.Bool().Draw(r, "an older attempt") {
						files[place(101, 1, 0, "first.sh")] = makes("never-shrinks")
					}
					if rapid.Bool().Draw(r, "a later report") {
						files[place(101, 3, 20, "notes.pdf")] = "%PDF"
					}
					return files
				}).Example(seed)
				s = newClassroom(t, files)
				s.plan.Out = out // the others' results are reused only if their files are the same
				s.run()
				after := s.results()
				for id, result := range after {
					old, isOther := before[id]
					owner := id == "101" || id == "submission_101"
					if owner && result.Score != result.MaxScore || !owner && (!isOther || old.Score != result.Score || old.SHA256 != result.SHA256) || len(after) != 3 {
						t.Fatalf("seed %d: %s, one of %d, has %s points for %q among %q", seed, id, len(after), result.Score, result.GradedFile, slices.Sorted(maps.Keys(files)))
					}
				}
			}
		})
	}
}

func TestHiddenCasesPlayNoPartInTheChoice(t *testing.T) {
	// Both pass the visible cases, so the later one counts, though only the earlier passes the hidden case.
	s := newClassroomWith(t, &theExercise().Track, hiddenSuite(), map[string]string{"jo_8_90_a.sh": makes(), "jo_LATE_8_91_b.sh": script(playsSpy)})
	s.run()
	if got := s.results()["8"]; got.GradedFile != "b.sh" || got.Program != "jo_LATE_8_91_b.sh" || got.Late == "" || got.Score == got.MaxScore {
		t.Errorf("graded %q of %q, late %q, with %s points", got.GradedFile, got.Program, got.Late, got.Score)
	}
}

func TestIdenticalSubmissionsKeepTheirOwnFileNames(t *testing.T) {
	s := newClassroom(t, map[string]string{"ada.sh": makes()})
	s.run()
	s.write("ben.sh", makes())
	s.run()
	if got := s.results(); got["ada"].GradedFile != "ada.sh" || got["ben"].GradedFile != "ben.sh" {
		t.Errorf("the graded files are %q and %q", got["ada"].GradedFile, got["ben"].GradedFile)
	}
}
