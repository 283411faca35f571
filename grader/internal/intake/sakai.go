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

	"isrgrade/grader/internal/admin/lms"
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

// isOneOf reports whether name is in names, a list separated by '|'.
func isOneOf(names, name string) bool {
	return slices.Contains(strings.Split(letters(names), "|"), letters(name))
}

// letters returns the letters and the separators '|' of a text, in lower case. Only these are compared,
// because Sakai and unpacking tools drop accents and punctuation.
func letters(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || r == '|' {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFD.String(text))
}

func withoutSakaiGrades(items []item) []item {
	return without(items, "grades.csv", "grades.xls", "grades.xlsx")
}

// sakaiDownload reads a Sakai download, which has a grade file and a folder for each student, even for
// those who handed in nothing.
func sakaiDownload(folder string, items []item) (reading, error) {
	items = withoutSakaiGrades(items)
	var read reading
	var others []item
	for _, one := range items {
		path := filepath.Join(folder, one.name)
		if parsed, ok := lms.Sakai(one.name); one.folder && (ok || hasSakaiFolder(path)) {
			read.addSakaiStudent(path, Submission{ID: cmp.Or(parsed.ID, one.name), Name: parsed.Name, Program: one.name})
		} else {
			others = append(others, one)
		}
	}
	if !read.found || 2*len(others) >= len(items) {
		return reading{}, nil
	}
	return read.withStrays("Sakai", folder, others), nil
}

// hasSakaiFolder reports whether a folder is a student's, whatever its name.
func hasSakaiFolder(folder string) bool {
	inside, _ := os.ReadDir(folder) // an unreadable folder counts as empty
	return slices.ContainsFunc(inside, func(e os.DirEntry) bool {
		return e.IsDir() && isOneOf(sakaiSubmission+"|"+sakaiFeedback, e.Name())
	})
}

func (r *reading) addSakaiStudent(folder string, student Submission) {
	inside, _ := os.ReadDir(folder) // an unreadable folder counts as empty
	var own, unknown []string
	var feedback, typed bool
	for _, e := range inside {
		switch name := e.Name(); {
		case !e.IsDir():
			r.found, typed = r.found || name == "timestamp.txt", typed || strings.HasSuffix(name, "_submissionText.html")
		case isOneOf(sakaiSubmission, name):
			r.found, own = true, append(own, name)
		case isOneOf(sakaiFeedback, name):
			r.found, feedback = true, true
		case !isEmpty(filepath.Join(folder, name)):
			unknown = append(unknown, name)
		}
	}
	if len(own) == 0 && feedback && len(unknown) == 1 { // it is not the feedback, so it is the submission
		own, unknown = unknown, nil
	}
	switch {
	case len(own) == 1 && !isEmpty(filepath.Join(folder, own[0])):
		student.Uploads = []Upload{{Path: filepath.Join(folder, own[0]), As: student.Program, Item: student.Program}}
		r.entries = append(r.entries, student)
	case len(own) > 1 || len(own) == 0 && len(unknown) > 0:
		student.Note = `not graded, because the student's folder cannot be told from the teacher's; rename it to "Submission attachment(s)"`
		r.typed = append(r.typed, student)
	case typed:
		r.typed = append(r.typed, student)
	default:
		r.notes = append(r.notes, student.Program+" handed in no file")
	}
}

// sakaiWithoutFolders reads the download in which Sakai joins the parts of each path with underscores.
func sakaiWithoutFolders(folder string, items []item) (reading, error) {
	items = withoutSakaiGrades(items)
	var read reading
	var others []item
	byID := map[string][]namedItem{}
	for _, one := range items {
		if parsed, ok := lms.SakaiFile(one.name); ok {
			byID[parsed.ID] = append(byID[parsed.ID], namedItem{parsed, one})
		} else {
			others = append(others, one)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(byID)) {
		read.addSakaiFiles(folder, byID[id])
	}
	if !read.found || 2*len(others) >= len(items) {
		return reading{}, nil
	}
	return read.withStrays("Sakai", folder, others), nil
}

// addSakaiFiles adds a student, of whose files only those that are marked as the submission are graded.
func (r *reading) addSakaiFiles(folder string, files []namedItem) {
	var own []namedItem
	var unknown, typed bool
	for _, one := range files {
		// Sakai puts no underscore between the name of the feedback folder and that of the file.
		isFeedback := func(name string) bool { return strings.HasPrefix(letters(one.File), name) }
		switch label, name, _ := strings.Cut(one.File, "_"); {
		case name != "" && isOneOf(sakaiSubmission, label):
			one.File = name
			r.found, own = true, append(own, one)
		case strings.TrimPrefix(one.File, "_") == "submissionText.html":
			r.found, typed = true, true
		case one.File == "feedbackText.html" || slices.ContainsFunc(strings.Split(letters(sakaiFeedback), "|"), isFeedback):
			r.found = true
		case one.File != "comments.txt" && one.File != "timestamp.txt":
			unknown = true
		}
	}
	switch student := (Submission{ID: files[0].ID, Name: files[0].Name, Program: files[0].item.name}); {
	case len(own) > 0:
		r.entries = append(r.entries, joined(folder, own))
	case unknown:
		student.Note = "not graded, because the student's files cannot be told from the teacher's; download them in English"
		r.typed = append(r.typed, student)
	case typed:
		r.typed = append(r.typed, student)
	default:
		r.notes = append(r.notes, cmp.Or(student.Name, student.ID)+" handed in no file")
	}
}

func isEmpty(folder string) bool {
	inside, err := os.ReadDir(folder)
	return err == nil && len(inside) == 0
}
