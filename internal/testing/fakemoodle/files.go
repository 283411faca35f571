package fakemoodle

import (
	"crypto/sha1"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// These are the limits of Debian's PHP.
const (
	maxFileSize = 2 << 20
	maxPostSize = 8 << 20
)

const (
	downloadPath   = "/webservice/pluginfile.php/"
	submissionArea = "assignsubmission_file/submission_files"
	feedbackArea   = "assignfeedback_file/feedback_files"
	annotatedArea  = "assignfeedback_editpdf/download"
)

// areaPath returns the path below which the files of a submission or a grade are served.
func areaPath(area string, id int) string {
	return fmt.Sprintf("%s%d/%s/%d/", downloadPath, contextID, area, id)
}

// describeFiles returns the "fileareas" of a plugin.
func (s *Site) describeFiles(area string, id int, files Files, modified func(name string) time.Time) []object {
	var described []object
	for _, name := range slices.Sorted(maps.Keys(files)) {
		folder, base := path.Split(name)
		address := url.URL{Path: areaPath(area, id) + name}
		described = append(described, object{
			"filename": base, "filepath": "/" + folder, "filesize": len(files[name]),
			"fileurl": s.URL + address.EscapedPath(), "timemodified": unix(modified(name)),
			"mimetype": "text/plain", "isexternalfile": false, "icon": "f/sourcecode",
		})
	}
	return []object{{"area": path.Base(area), "files": described}}
}

func (s *Site) fileAt(address string) (content string, found bool) {
	for _, attempts := range s.submissions {
		for _, sub := range attempts {
			if name, ok := strings.CutPrefix(address, areaPath(submissionArea, sub.id)); ok {
				content, found = sub.files[name]
				found = found && (sub.user == 0 || !s.find(sub.user).LostFiles)
			}
		}
	}
	for _, g := range s.grades {
		if name, ok := strings.CutPrefix(address, areaPath(feedbackArea, g.id)); ok {
			content, found = g.files[name]
		}
	}
	return content, found && !s.settings.NoRights
}

func (s *Site) serveDownload(w http.ResponseWriter, r *http.Request) {
	if failed := s.checkPageToken(r); failed != nil {
		writeJSON(w, pageJSON, failed.ofPage())
		return
	}
	content, found := s.fileAt(r.URL.Path)
	if !found {
		w.Header().Set("Content-Type", pageJSON)
		w.WriteHeader(http.StatusNotFound)
		fmt.Fprint(w, encode(errNoFile.ofPage()))
		return
	}
	w.Header().Set("Content-Type", plainText)
	if path.Ext(r.URL.Path) == ".json" {
		w.Header().Set("Content-Type", functionJSON)
	}
	w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=%q", path.Base(r.URL.Path)))
	w.Header().Set("Etag", fmt.Sprintf(`"%x"`, sha1.Sum([]byte(content))))
	fmt.Fprint(w, content)
}

// serveUpload adds files to the draft with the given itemid, or to a new one.
func (s *Site) serveUpload(w http.ResponseWriter, r *http.Request) {
	if failed := s.checkPageToken(r); failed != nil {
		writeJSON(w, pageJSON, failed.ofPage())
		return
	}
	draft, _ := strconv.Atoi(r.Form.Get("itemid"))
	if draft == 0 {
		draft = 900_000_000 + s.newID()
	}
	folder := strings.TrimPrefix(r.Form.Get("filepath"), "/")
	var results []object
	for _, file := range uploadedFiles(r) {
		if file.Size > maxFileSize {
			writeJSON(w, plainText, errTooLarge.ofPage())
			return
		}
		results = append(results, s.addToDraft(draft, folder, file))
	}
	writeJSON(w, plainText, results)
}

// uploadedFiles returns the last file of each field, since PHP keeps only that one.
func uploadedFiles(r *http.Request) (files []*multipart.FileHeader) {
	if r.MultipartForm == nil {
		return nil
	}
	for _, field := range slices.Sorted(maps.Keys(r.MultipartForm.File)) {
		all := r.MultipartForm.File[field]
		files = append(files, all[len(all)-1])
	}
	return files
}

func (s *Site) addToDraft(draft int, folder string, file *multipart.FileHeader) object {
	result := object{"filename": file.Filename, "filepath": "/" + folder}
	if _, exists := s.drafts[draft][folder+file.Filename]; exists {
		maps.Copy(result, object{"size": file.Size, "errortype": "filenameexist", "error": "File name already exists"})
		return result
	}
	// The file is in memory, so reading it cannot fail.
	reader, _ := file.Open()
	content, _ := io.ReadAll(reader)
	if s.drafts[draft] == nil {
		s.drafts[draft] = Files{}
	}
	s.drafts[draft][folder+file.Filename] = string(content)
	maps.Copy(result, object{
		"component": "user", "contextid": 12, "userid": strconv.Itoa(TeacherID), "filearea": "draft",
		"itemid": draft, "filesize": file.Size,
	})
	return result
}

// deleteDraftFile deletes the first of the given files. The draft area stays.
func (s *Site) deleteDraftFile(args arguments) (any, *failure) {
	draft, folders := s.drafts[args.int("draftitemid")], []string{}
	name := strings.TrimPrefix(args["files[0][filepath]"], "/") + args["files[0][filename]"]
	if _, exists := draft[name]; exists {
		delete(draft, name)
		folders = append(folders, args["files[0][filepath]"])
	}
	return object{"parentpaths": folders, "warnings": []object{}}, nil
}

// DraftAreas returns the number of draft areas that were uploaded to. From 50 on, Moodle refuses the teacher's uploads
// in the browser for a while.
func (s *Site) DraftAreas() int {
	defer s.lock()()
	return len(s.drafts)
}
