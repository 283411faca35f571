package intake

import (
	"archive/zip"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const (
	annMoodle = "Ann Ash_5_assignsubmission_file/a.c"
	boMoodle  = "Bo Birch_6_assignsubmission_file/a.c"
	cyMoodle  = "Cy Dale_7_assignsubmission_file/a.c"
)

// makeTree writes files. A name may pass through one zip file, and may end in "=CONTENT".
func makeTree(t *testing.T, folder string, files []string) {
	t.Helper()
	zips := map[string][][2]string{}
	for _, file := range files {
		name, text, _ := strings.Cut(file, "=")
		if outer, inner, packed := strings.Cut(name, ".zip/"); packed {
			zips[outer] = append(zips[outer], [2]string{inner, text})
		} else {
			makeFile(t, filepath.Join(folder, name), text)
		}
	}
	for name, inside := range zips {
		var content bytes.Buffer
		packer := zip.NewWriter(&content)
		for _, file := range inside {
			w, _ := packer.Create(file[0]) // writing to a buffer cannot fail
			_, _ = w.Write([]byte(file[1]))
		}
		if err := packer.Close(); err != nil {
			t.Fatal(err)
		}
		makeFile(t, filepath.Join(folder, name+".zip"), content.String())
	}
}

func TestDownloadsSideBySideAreOneClass(t *testing.T) {
	for _, test := range []struct {
		why, ids string
		files    []string
	}{
		{"one section has one student", "5 6 7", []string{"tue/" + annMoodle, "tue/" + boMoodle, "fri/" + cyMoodle}},
		{"still zipped", "5 6", []string{"tue.zip/" + annMoodle, "fri/submissions.zip/" + boMoodle}},
		{"one zipped download", "5 6", []string{"tue.zip/" + annMoodle, "tue.zip/" + boMoodle}},
		{"in a further folder", "5 6", []string{"all/tue/" + annMoodle, "all/fri/" + boMoodle}},
		{"unpacked beside the zip", "5 6", []string{"tue.zip/" + annMoodle, "tue/" + annMoodle, "fri/" + boMoodle}},
		{"one id with other files", "6 fri/5 tue/5", []string{"tue/" + annMoodle + "=old", "fri/" + annMoodle + "=new", "fri/" + boMoodle}},
		{"with sheets and one more student", "5 6 uma", []string{"tue/" + annMoodle, "fri/" + boMoodle, "tue.csv", "fri.csv", "x.xlsx", "uma.c"}},
		{"named like Canvas's files", "8 9", []string{"CS_101_2026_tue/ann_8_901_a.c", "CS_101_2026_fri/bo_9_902_a.c"}},
		{"two platforms", "8 ann", []string{"a/bo_8_901_a.c", "b.zip/Lab/Ash, Ann(ann)/Submission attachment(s)/a.c", "b.zip/Lab/grades.csv"}},
		{"each has its own assignment", "ann bo", []string{"a/A_ann_attempt_2026-03-01-10-00-00.txt=Name: Ann (ann)", "a/A_ann_attempt_2026-03-01-10-00-00_a.c",
			"b/B_bo_attempt_2026-03-01-10-00-00.txt=Name: Bo (bo)", "b/B_bo_attempt_2026-03-01-10-00-00_a.c"}},
		{"clones", "ann bo", []string{"a-submissions/a-ann/.git/HEAD", "b-submissions/b-bo/.git/HEAD"}},

		{"a student poses as a section", "ann bo eve", []string{"ann/a.c", "bo/a.c", "eve/" + annMoodle, "eve/" + boMoodle, "eve/" + cyMoodle}},
		{"students' files look like Canvas's", "ann bo", []string{"ann/hw_1_2_a.c=1", "bo.zip/hw_1_2_a.c=2"}},
		{"students' folders hold a repository", "ann bo", []string{"ann/lab/.git/HEAD", "bo/isr/.git/HEAD"}},
		{"or several", "ann bo", []string{"ann/lab-1/.git/HEAD", "ann/lab-2/.git/HEAD", "ann/lab-1/a.c", "ann/lab-2/a.c", "bo/lab-1/.git/HEAD", "bo/lab-2/.git/HEAD"}},
	} {
		folder := t.TempDir()
		makeTree(t, folder, test.files)
		found, err := Find(folder, skipNothing)
		var ids []string
		for _, submission := range found.Submissions {
			ids = append(ids, submission.ID)
			_, missing := os.Stat(submission.Uploads[0].Path)
			err = errors.Join(err, missing)
		}
		if got := strings.Join(ids, " "); err != nil || got != test.ids {
			t.Errorf("%s: found %q (%v); want %q", test.why, got, err, test.ids)
		}
		found.Remove()
	}
}

func TestAZippedSectionIsNamedAndRemoved(t *testing.T) {
	folder := t.TempDir()
	makeTree(t, folder, []string{"tue.zip/" + annMoodle, "fri/" + boMoodle})
	found, err := Find(folder, skipNothing)
	if err != nil {
		t.Fatal(err)
	}
	found.Remove()
	if got := found.Submissions[0].DownloadName; got != "tue.zip/Ann Ash_5_assignsubmission_file" {
		t.Errorf("the program is %q", got)
	}
	if _, err := os.Stat(found.Submissions[0].Uploads[0].Path); err == nil {
		t.Error("the unpacked section is left behind")
	}
}

func TestOtherSakaiLayoutsYieldOnlyStudentFiles(t *testing.T) {
	for why, test := range map[string]struct{ files, want []string }{
		"anonymous": {
			[]string{"1a-1b Anonymous/Submission attachment(s)/a.c", "1a-1b Anonymous/Feedback Attachment(s)/b.c", "2c-3d Anonymous/Feedback Attachment(s)/b.c", "grades.csv"},
			[]string{"1a-1b Anonymous: Submission attachment(s)"}},
		"the word for anonymous is no id": {
			[]string{"1a-1b (anonym)/Einreichungsanhänge/a.c", "2c-3d (anonym)/Einreichungsanhänge/a.c"},
			[]string{"1a-1b (anonym): Einreichungsanhänge", "2c-3d (anonym): Einreichungsanhänge"}},
		"any name": {
			[]string{"Team 1/Submission attachment(s)/a.c", "Team 1/Feedback Attachment(s)/b.c"},
			[]string{"Team 1: Submission attachment(s)"}},
		"without folders": {
			[]string{"Ash, Ann(ann)_Submission attachment(s)_my_a.c", "Ash, Ann(ann)_Feedback Attachment(s)b.c", "Ash, Ann(ann)_comments.txt", "Birch, Bo(bo)_Feedback Attachment(s)_b.c",
				"Dale, Cy(cy)__submissionText.html", "Eng, Di(di)_Palautteet_b.c", "Fox, Eve(eve)_Submission attachment(s)_(ann)_Submission attachment(s)_a.c", "grades.csv"},
			[]string{"ann: my_a.c", "eve: (ann)_Submission attachment(s)_a.c", "cy is listed", "di is listed"}},
		"anonymous without folders": {
			[]string{"1a-1b Anonymous_Submission attachment(s)_a.c", "2c-3d (anon)_Submission attachment(s)_a.c", "2c-3d (anon)_Feedback Attachment(s)b.c"},
			[]string{"1a-1b Anonymous: a.c", "2c-3d (anon): a.c"}},
	} {
		folder := t.TempDir()
		makeFiles(t, folder, test.files)
		found, err := Find(folder, skipNothing)
		var got []string
		for _, submission := range found.Submissions {
			for _, upload := range submission.Uploads {
				if info, _ := os.Stat(upload.Path); info.IsDir() {
					upload.As = info.Name()
				}
				got = append(got, submission.ID+": "+upload.As)
			}
		}
		for _, submission := range found.WithoutProgram {
			got = append(got, submission.ID+" is listed")
		}
		if err != nil || !slices.Equal(got, test.want) {
			t.Errorf("%s: found %q (%v); want %q", why, got, err, test.want)
		}
	}
}
