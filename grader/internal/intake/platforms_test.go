package intake

import (
	"path/filepath"
	"slices"
	"testing"
)

// platformCases returns more exportCases: attempts, index files, and names that only resemble a
// platform's.
func platformCases() []exportCase {
	return []exportCase{
		{"Blackboard: attempts in their order; numbers do not make it Canvas", "Blackboard", "",
			[]string{"HW_1_2_a_ash_attempt_2026-03-01-10-00-00_old.c", "HW_1_2_a_ash_attempt_2026-03-02-09-00-00_new.c", "HW_1_2_a_ash_attempt_2026-03-02-09-00-00.txt",
				"HW_1_2_bo_attempt_2026-03-01-12-30-00_a.c", "HW_1_2_bo_attempt_2026-03-01-12-30-00_a.h", "HW_1_2_cy_attempt_2026-03-01-12-30-00.txt"},
			[]string{"a_ash||old.c,new.c", "bo||a.c,a.h"}},
		{"Brightspace: dates are compared as dates", "Brightspace", "",
			[]string{"41-62 - Ann Ash - Mar 9, 2026 1230 AM - a.c", "41-62 - Ann Ash - Mar 9, 2026 930 AM - b.c", "41-62 - Ann Ash - Feb 28, 2026 1100 PM - c.c",
				"42-62 - Bo Birch-Elm - 1 March 2026 1400/a.c", "index.html"},
			[]string{"41|Ann Ash|c.c,a.c,b.c", "42|Bo Birch-Elm|42-62 - Bo Birch-Elm - 1 March 2026 1400"}},
		{"Brightspace: attempts whose order is unknown are all graded", "Brightspace", "",
			[]string{"41-62 - Ann Ash - 1 mars 2026 1400 - a.c", "41-62 - Ann Ash - 2 avril 2026 1400 - b.c"},
			[]string{"41 1 mars 2026 1400|Ann Ash|a.c", "41 2 avril 2026 1400|Ann Ash|b.c"}},
		{"Sakai: a folder without attachments is no submission", "Sakai", "",
			[]string{"Ash, Ann(aash)/Submission attachment(s)/a.c", "Ash, Ann(aash)/timestamp.txt", "Birch, Bo(bo)/Feedback Attachment(s)/a.c", "grades.csv"},
			[]string{"aash|Ash, Ann|Ash, Ann(aash)"}},
		{"Canvas: numbers alone make no versions", "Canvas", "",
			[]string{"bo_8_90_task-1.c", "bo_8_91_task-2.c", "bo_8_92_part-1.h", "bo_8_93_part-2.h"}, []string{"8|bo|task-1.c,task-2.c,part-1.h,part-2.h"}},
		{"brackets alone are not Sakai", "plain", "", []string{"ann(1)/a.c", "bo(1)/a.c"}, []string{"ann(1)||ann(1)", "bo(1)||bo(1)"}},
		{"Classroom 50", "Classroom 50", "cs-isr_submissions_2026_05_09_T_14_30_45",
			[]string{"cs-isr-s-ann/.git/HEAD", "cs-isr-s-bo/.git/HEAD", "scores.csv"}, []string{"s-ann||cs-isr-s-ann", "s-bo||cs-isr-s-bo"}},
		{"Canvas: a group's name ends in a number", "Canvas", "",
			[]string{"group_3_104_9003_a.c", "team1_101_9001_a.c"}, []string{"101|team1|a.c", "104|group_3|a.c"}},
		{"Canvas: two files cannot share an upload number", "Canvas", "",
			[]string{"group_3_104_9003_a.c", "group_3_104_9004_a.h"}, []string{"104|group_3|a.c,a.h"}},
		{"the number of the homework is no Canvas id", "plain", "",
			[]string{"hw_1_2_ann.c", "hw_1_2_bo.c"}, []string{"hw_1_2_ann||hw_1_2_ann.c", "hw_1_2_bo||hw_1_2_bo.c"}},
		{"nor is a year that several names share", "plain", "",
			[]string{"ann_2026_1_a.c", "bo_2026_2_a.c"}, []string{"ann_2026_1_a||ann_2026_1_a.c", "bo_2026_2_a||bo_2026_2_a.c"}},
	}
}

func TestBlackboardUserNameComesFromTheReceipt(t *testing.T) {
	folder := t.TempDir()
	makeFile(t, filepath.Join(folder, "HW_s_1_attempt_2026-03-01-10-00-00.txt"), "Name: Ann Ash (s_1)\r\nAssignment: HW\r\n")
	makeFiles(t, folder, []string{"HW_s_1_attempt_2026-03-01-10-00-00_a.c", "HW_s_2_attempt_2026-03-01-10-00-00_a.c"})
	found, err := Find(folder, skipNothing)
	if got, want := describeSubmissions(found.Submissions), []string{"s_1|Ann Ash|a.c", "s_2||a.c"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("found %q (%v); want %q", got, err, want)
	}
}

func TestSakaiGradesOnlyAFolderKnownToBeTheStudents(t *testing.T) {
	folder := t.TempDir()
	makeFiles(t, folder, []string{
		"A, A(de)/Einreichungsanhange/a.c", "A, A(de)/Feedback-Anhänge/solution.c",
		"B, B(sv)/Bilagor för feedback_/solution.c", "B, B(sv)/timestamp.txt",
		"C, C(old)/Adjuntos al comentario/solution.c", "C, C(old)/Ficheros/a.c",
		"D, D(unknown)/Liitteet/a.c", "D, D(unknown)/Palaute/solution.c", "E, E(alone)/Palaute/solution.c",
	})
	found, err := Find(folder, skipNothing)
	if err != nil {
		t.Fatal(err)
	}
	var graded, listed []string
	for _, submission := range found.Submissions {
		graded = append(graded, filepath.Base(submission.Uploads[0].Path))
	}
	for _, submission := range found.WithoutProgram {
		if submission.Note != "" {
			listed = append(listed, submission.ID)
		}
	}
	if !slices.Equal(graded, []string{"Einreichungsanhange", "Ficheros"}) || !slices.Equal(listed, []string{"alone", "unknown"}) {
		t.Errorf("graded %q and listed %q", graded, listed)
	}
}
