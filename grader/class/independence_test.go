package class

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/testing/tier"
)

// handIn returns the files that a student submits, each named after the student. Two students with
// the same form and programs have identical submissions.
func handIn(t *testing.T, form, student string, programs [2]string) map[string]string {
	switch form {
	case "file":
		return map[string]string{student + ".sh": programs[0]}
	case "folder":
		return map[string]string{student + "/a.sh": programs[0], student + "/b.sh": programs[1]}
	case "zip":
		return map[string]string{student + ".zip": string(zipOf(t, packed{name: "a.sh", text: programs[0]}, packed{name: "b.sh", text: programs[1]}))}
	case "no program":
		return map[string]string{student + ".pdf": programs[0]}
	}
	files := map[string]string{}
	for i, program := range programs {
		name := map[string]string{
			"attempts":        "Lab_%[1]s_attempt_2026-03-0%[2]d-10-00-00_leader.sh",
			"attempt folders": "%[3]d-62 - %[1]s X - Mar %[2]d, 2026 930 AM/leader.sh",
			"uploads":         "%[1]s_%[3]d_9%[3]d%[2]d_part%[2]d.sh",
		}[form]
		files[strings.Split(fmt.Sprintf(name, student, 1+i, int(student[0])), "%!")[0]] = program
	}
	return files
}

// reportsOn returns a student's row, page and entries on the list.
func reportsOn(s *classroom, done session.Report, student string) (text string) {
	for id, result := range s.results() {
		if !strings.Contains(result.Program, student) {
			continue
		}
		text += s.file(folder.PageFolder + "/" + id + ".html")
		text += fmt.Sprint(result.Score(), result.Verdict, result.GradedFile, result.Doubts, result.Hints, result.Notes, result.Build, result.Error)
		for _, concern := range done.Summary.Attention {
			for _, entry := range concern.Entries {
				if entry.ID == id {
					text += concern.Title + entry.Text
				}
			}
		}
	}
	return text
}

func checkIndependence(t *testing.T, classes int) {
	program := rapid.SampledFrom([]string{script(crashDirective), scriptWith(), scriptWith("never-shrinks")})
	checkSeeded(t, classes, func(r *rapid.T) {
		form := rapid.SampledFrom([]string{"attempts", "file", "folder", "zip", "no program", "attempt folders", "uploads"}).Draw(r, "form")
		own := [2]string{program.Draw(r, "first"), program.Draw(r, "second")}
		other := rapid.SampledFrom([][2]string{own, own, {own[1], own[0]}}).Draw(r, "the other's programs")
		files := handIn(t, form, "zoltan", own)
		maps.Copy(files, handIn(t, form, "yvonne", [2]string{scriptWith(), scriptWith()})) // a layout needs two students
		alone := newClassroom(t, files)
		want := reportsOn(alone, alone.run(), "zoltan")

		s := newClassroom(t, handIn(t, form, "aurelia", other))
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if strings.Contains(name, "yvonne") {
				s.write(name, files[name])
			}
		}
		if rapid.Bool().Draw(r, "the other is graded in an earlier run") {
			s.run()
		}
		for name, text := range files {
			s.write(name, text)
		}
		if got := reportsOn(s, s.run(), "zoltan"); want == "" || got != want || strings.Contains(got, "aurelia") {
			at := max(0, strings.Index(got, "aurelia"))
			r.Fatalf("another student's files change the reports: ...%s", got[max(0, at-200):min(len(got), at+200)])
		}
	})
}

func TestSampledAStudentsReportsDoNotDependOnOtherStudents(t *testing.T) {
	checkIndependence(t, tier.Rounds(t, 3, 16))
}
