package intake

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"isrgrade/grader/internal/intake/downloadname"
)

// In a student's folder, Sakai makes at most two subfolders, one for the submission and one for the
// teacher's feedback, and names them in the teacher's language. These constants list the translations,
// which are the values of stuviewsubm.submissatt and download.feedback.attachment in Sakai's
// assignment_LOCALE.properties. Spanish has had two names for the submission folder.
const (
	sakaiSubmission = "Submission attachment(s)|Adjuntos de la entrega|Adjuntos del envío|Fitxers adjunts al lliurament|Bidalketaren erantsiak|" +
		"Pièce(s) jointe(s) de la remise|Einreichungsanhänge|Anexo(s) para submissão|Atasament(e) aferente trimiterii spre evaluare|" +
		"Inlämningens bilagor|Ödev teslim ek(ler)i|提交作业的附件|提出物の添付ファイル|Prilog (prilozi) uz podnesak|Приложение(я) за подаване|" +
		"Даалгаварын хавсралт(ууд)|المرفقات المرفقة()|پیوست(های) پاسخ|प्रस्तुत अनुलग्नक (ओं) (attachments)"
	sakaiFeedback = "Feedback Attachment(s)|Adjuntos al comentario|Documents adjunts amb comentaris.|Feedback erantsiak|" +
		"Pièce(s) jointe(s) du commentaire|Feedback-Anhänge|Anexo(s) do Feedback|Atasament(e) la feedback|" +
		"Bilagor för feedback:|Geri Bildirim Ek(ler)i|反馈的附件|フィードバックの添付ファイル|Prilog (prilozi) za povratne informacije|" +
		"Прикачен файл (прикачени файлове) за обратна връзка|Санал хүсэлтийн хавсралт(ууд)|المرفقات () فيسبوك|پیوست(های) بازخورد|प्रतिक्रिया अनुलग्नक (ओं)"
)

// matchesFolderName reports whether name is in names, a list separated by '|'.
func matchesFolderName(names, name string) bool {
	return slices.Contains(strings.Split(foldToLetters(names), "|"), foldToLetters(name))
}

// foldToLetters returns the letters and the separators '|' of a text, in lower case. Only these are compared,
// because Sakai and unpacking tools drop accents and punctuation.
func foldToLetters(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || r == '|' {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFD.String(text))
}

// sakaiGrades returns the names that the table of grades in a download may have.
func sakaiGrades() []string { return []string{"grades.csv", "grades.xlsx", "grades.xls"} }

// readSakai reads a Sakai download, which has a grade file and a folder for each student, even for
// those who handed in nothing.
func readSakai(folder string, items []dirItem) (layoutResult, error) {
	items = withoutFiles(items, sakaiGrades()...)
	var result layoutResult
	var others []dirItem
	for _, item := range items {
		path := filepath.Join(folder, item.name)
		if parsed, ok := downloadname.Sakai(item.name); item.isDir && (ok || hasSakaiFolder(path)) {
			result.addSakaiStudent(path, Submission{ID: cmp.Or(parsed.ID, item.name), Name: parsed.Name, DownloadName: item.name})
		} else {
			others = append(others, item)
		}
	}
	if !result.recognized || 2*len(others) >= len(items) {
		return layoutResult{}, nil
	}
	return result.withTable(folder, sakaiGrades()...).withStrays("Sakai", folder, others), nil
}

// hasSakaiFolder reports whether a folder contains Sakai's subfolder for a submission or for feedback. That identifies it as a
// student's folder even if its own name cannot be parsed.
func hasSakaiFolder(folder string) bool {
	inside, _ := os.ReadDir(folder) // an unreadable folder counts as empty
	return slices.ContainsFunc(inside, func(e os.DirEntry) bool {
		return e.IsDir() && matchesFolderName(sakaiSubmission+"|"+sakaiFeedback, e.Name())
	})
}

// addSakaiStudent adds the student who has the given folder. Only the subfolder with the submission is
// graded, never the teacher's feedback.
func (r *layoutResult) addSakaiStudent(folder string, student Submission) {
	inside, _ := os.ReadDir(folder) // an unreadable folder counts as empty
	var submitted, unknown []string
	var feedback, typed bool
	for _, e := range inside {
		switch name := e.Name(); {
		case !e.IsDir():
			r.recognized = r.recognized || name == "timestamp.txt"           // proves that the download is Sakai's
			typed = typed || strings.HasSuffix(name, "_submissionText.html") // text typed on the page, instead of a file
		case matchesFolderName(sakaiSubmission, name):
			r.recognized, submitted = true, append(submitted, name)
		case matchesFolderName(sakaiFeedback, name):
			r.recognized, feedback = true, true
		case !isEmptyFolder(filepath.Join(folder, name)):
			unknown = append(unknown, name)
		}
	}
	// Sakai makes at most two subfolders. If one is the feedback, the other must be the submission, even if its name is
	// unknown.
	if len(submitted) == 0 && feedback && len(unknown) == 1 {
		submitted, unknown = unknown, nil
	}
	switch {
	case len(submitted) == 1 && !isEmptyFolder(filepath.Join(folder, submitted[0])):
		// The subfolder has the same name for every student, so name the upload after the student's folder.
		student.Uploads = []Upload{{Path: filepath.Join(folder, submitted[0]), As: student.DownloadName, Item: student.DownloadName}}
		r.submissions = append(r.submissions, student)
	case len(submitted) > 1 || len(submitted) == 0 && len(unknown) > 0:
		student.Note = `not graded, because the student's folder cannot be told from the teacher's; rename it to "Submission attachment(s)"`
		r.withoutProgram = append(r.withoutProgram, student)
	case typed:
		r.withoutProgram = append(r.withoutProgram, student)
	default:
		r.notes = append(r.notes, student.DownloadName+" handed in no file")
	}
}

// readFlatSakai reads the download in which Sakai joins the parts of each path with underscores.
func readFlatSakai(folder string, items []dirItem) (layoutResult, error) {
	items = withoutFiles(items, sakaiGrades()...)
	var result layoutResult
	var others []dirItem
	byID := map[string][]parsedItem{}
	for _, item := range items {
		if parsed, ok := downloadname.SakaiFile(item.name); ok {
			byID[parsed.ID] = append(byID[parsed.ID], parsedItem{parsed, item.name})
		} else {
			others = append(others, item)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(byID)) {
		result.addSakaiFiles(folder, byID[id])
	}
	if !result.recognized || 2*len(others) >= len(items) {
		return layoutResult{}, nil
	}
	return result.withTable(folder, sakaiGrades()...).withStrays("Sakai", folder, others), nil
}

// addSakaiFiles adds the student who has the given files in a Sakai download without folders. Only the files whose names mark
// them as the submission are graded, never the teacher's feedback.
func (r *layoutResult) addSakaiFiles(folder string, files []parsedItem) {
	var submitted []parsedItem
	var unknown, typed bool
	for _, item := range files {
		// Sakai puts no underscore between the name of the feedback folder and that of the file.
		isFeedback := func(name string) bool { return strings.HasPrefix(foldToLetters(item.FileName), name) }
		switch label, name, _ := strings.Cut(item.FileName, "_"); {
		case name != "" && matchesFolderName(sakaiSubmission, label):
			item.FileName = name
			r.recognized, submitted = true, append(submitted, item)
		case strings.TrimPrefix(item.FileName, "_") == "submissionText.html":
			r.recognized, typed = true, true
		case item.FileName == "feedbackText.html" || slices.ContainsFunc(strings.Split(foldToLetters(sakaiFeedback), "|"), isFeedback):
			r.recognized = true
		case item.FileName != "comments.txt" && item.FileName != "timestamp.txt":
			unknown = true
		}
	}
	switch student := (Submission{ID: files[0].ID, Name: files[0].Name, DownloadName: files[0].fullName}); {
	case len(submitted) > 0:
		r.submissions = append(r.submissions, joinUploads(folder, submitted))
	case unknown:
		student.Note = "not graded, because the student's files cannot be told from the teacher's; download them in English"
		r.withoutProgram = append(r.withoutProgram, student)
	case typed:
		r.withoutProgram = append(r.withoutProgram, student)
	default:
		r.notes = append(r.notes, cmp.Or(student.Name, student.ID)+" handed in no file")
	}
}

func isEmptyFolder(folder string) bool {
	inside, err := os.ReadDir(folder)
	return err == nil && len(inside) == 0
}
