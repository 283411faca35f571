package class

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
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
	text := scriptWith()
	for depth := range rapid.IntRange(0, 3).Draw(r, "archives") {
		inside := rapid.SampledFrom([]string{"", "hw/", "a/b/"}).Draw(r, "folder")
		name, text = fmt.Sprintf("code%d.zip", depth), string(zipOf(t, packed{name: inside + name, mode: 0o755, text: text},
			packed{name: inside + "__pycache__/main.sh", text: scriptWith("never-shrinks")}, packed{name: "README.md"}))
	}
	clutter := map[string]string{
		"report.pdf": "%PDF", "plot.sh": script(crashDirective), "main.sh": scriptWith("shrink-at-limit"), "task-2.sh": script(echoDirective), "data.gz": "x",
		"old.zip": string(zipOf(t, packed{name: "leader.sh", text: scriptWith("never-shrinks")})),
	}
	names = rapid.SliceOfDistinct(rapid.SampledFrom(slices.Sorted(maps.Keys(clutter))), rapid.ID).Draw(r, "clutter")
	clutter[name] = text
	return rapid.Permutation(append(names, name)).Draw(r, "order"), clutter
}

func TestSampledClutterCostsTheOwnerNothingAndChangesNoOtherRow(t *testing.T) {
	for layout, place := range places() {
		t.Run(layout, func(t *testing.T) {
			t.Parallel()
			others := map[string]string{place(102, 1, 0, "leader.sh"): scriptWith("never-shrinks"), place(103, 1, 0, "leader.sh"): scriptWith()}
			switch layout {
			case "Gradescope":
				others["submission_metadata.yml"] = "submission_101: {}\nsubmission_102: {}\nsubmission_103: {}\n"
			case "GitHub":
				others["hw-101/.git/HEAD"], others["hw-102/.git/HEAD"], others["hw-103/.git/HEAD"] = "", "", ""
			}
			s := newClassroom(t, others)
			s.run()
			before, out := s.results(), s.plan.Out
			for round := range tier.Rounds(t, 1, 12) {
				seed := int(tier.SeedFrom(round))
				files := rapid.Custom(func(r *rapid.T) map[string]string {
					files := maps.Clone(others)
					names, contents := clutteredUploads(t, r)
					for i, name := range names {
						files[place(101, 2, 1+i, name)] = contents[name]
					}
					if rapid.Bool().Draw(r, "an older attempt") {
						files[place(101, 1, 0, "first.sh")] = scriptWith("never-shrinks")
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
					if owner && result.Score() != result.MaxScore || !owner && (!isOther || old.Score() != result.Score() || old.SHA256 != result.SHA256) || len(after) != 3 {
						t.Fatalf("seed %d: %s, one of %d, has %s points for %q among %q", seed, id, len(after), result.Score(), result.GradedFile, slices.Sorted(maps.Keys(files)))
					}
				}
			}
		})
	}
}

func TestHiddenCasesDoNotAffectWhichProgramIsGraded(t *testing.T) {
	t.Parallel()
	// Both pass the visible cases, so the first by name counts, though only the other passes the hidden case.
	s := newClassroomWith(t, &isrExercise().Track, hiddenSuite(), map[string]string{"jo_8_90_b.sh": scriptWith(), "jo_LATE_8_91_a.sh": script(spyDirective)})
	s.run()
	if got := s.results()["8"]; got.GradedFile != "a.sh" || got.Program != "jo_LATE_8_91_a.sh" ||
		!got.Late.IsLate() || got.Score() == got.MaxScore {
		t.Errorf("graded %q of %q, late %q, with %s points", got.GradedFile, got.Program, got.Late, got.Score())
	}
}

func TestIdenticalSubmissionsKeepTheirOwnFileNames(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	s.run()
	s.write("ben.sh", scriptWith())
	s.run()
	if got := s.results(); got["ada"].GradedFile != "ada.sh" || got["ben"].GradedFile != "ben.sh" {
		t.Errorf("the graded files are %q and %q", got["ada"].GradedFile, got["ben"].GradedFile)
	}
}

// unusedFiles returns what may lie beside a program without being part of it.
func unusedFiles(extension, program, starter string) []project {
	return []project{
		{"leader" + extension + ".bak": starter, "leader" + extension + "~": starter},
		{"copy" + extension: program},
		{"main" + extension + ".txt": starter, "old" + extension + ".txt": program},
		{"x.rb": "", "main.kt": "", "empty" + extension: ""},
		{"main.py": "", "Makefile": "", "go.mod": "", "package.json": "", "old.zip": ""},
		{"app" + extension: starter},
		{"template/main" + extension: starter},
		{"pyvenv.cfg": "home = /usr/bin", "bin/activate": "#", "bin/tool.py": "1/0", "lib/python3.12/site-packages/main.py": "1/0"},
		{".venv/pyvenv.cfg": "home = /usr/bin", ".venv/bin/main" + extension: starter},
		{"1:2 notes.txt": "x", "C: drive.txt": "x", "-o": "x", "a\nb *?.md": "x", "é 作业.md": "x"},
		{"notes": "x", `notes\more`: "x", `..\up.txt`: "x"},
		{"caf\xe9/r\xe9sum\xe9.txt": "x", "tests/\xe9.py": "#", "\xe9.sh": script(crashDirective)},
	}
}

// cluttered is a project, files to add to it, and the way to hand in both.
type cluttered struct {
	files, clutter project
	as             packaging
}

func drawCluttered(r *rapid.T, files project, choices []project) cluttered {
	indexes := rapid.SliceOfNDistinct(rapid.IntRange(0, len(choices)-1), 1, 4, rapid.ID).Draw(r, "clutter")
	clutter := project{}
	for _, i := range indexes {
		maps.Copy(clutter, choices[i])
	}
	return cluttered{files, clutter, drawPackaging(r, mergeFiles(clutter, files))}
}

func checkClutter(t *testing.T, seeds int, class func(testing.TB) *classroom, draw func(*rapid.T) cluttered) {
	forSeeds(t, seeds, draw, func(t *testing.T, e cluttered) {
		want, got := gradeAs(class(t), e.files, plainFolder(e.files)), gradeAs(class(t), mergeFiles(e.clutter, e.files), e.as)
		if got.Score() != want.Score() || got.Verdict != want.Verdict ||
			got.Starter || got.Verdict == result.JudgeError {
			t.Errorf("alone, %s gets %s (%s); as %#v, %s gets %s (%s) %v %s",
				want.GradedFile, want.Score(), want.Verdict, e.as, got.GradedFile, got.Score(), got.Verdict, got.Build, got.Error)
		}
		for _, doubt := range got.Doubts {
			if strings.Contains(doubt.Text, "app.") || strings.Contains(doubt.Text, "template/") {
				t.Errorf("the starter is listed as a doubt: %s", doubt.Text)
			}
		}
	})
}

func drawClutteredToy(r *rapid.T) cluttered {
	program := rapid.SampledFrom([]string{scriptWith(), scriptWith("never-shrinks"), script(crashDirective)}).Draw(r, "program")
	name := rapid.SampledFrom([]string{"leader.sh", "work.sh", "leader.sh.txt", "test.sh"}).Draw(r, "name")
	starter := script(starterDirective)
	choices := unusedFiles(".sh", program, starter)
	if program == script(crashDirective) { // the starter is graded if nothing else answers
		choices = slices.DeleteFunc(choices, func(one project) bool { return slices.Contains(slices.Collect(maps.Values(one)), starter) })
	}
	return drawCluttered(r, project{name: program}, choices)
}

func TestSampledClutterChangesNoScore(t *testing.T) {
	t.Parallel()
	checkClutter(t, tier.Rounds(t, 2, 20), toyClass, drawClutteredToy)
}
