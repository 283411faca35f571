package intake

import (
	"slices"
	"strconv"

	"isrgrade/grader/internal/admin/lms"
)

func canvasAnonymous(folder string, items []item) (reading, error) {
	return namedBy("Canvas", folder, items, func(one item) (lms.Item, fit) {
		parsed, ok := lms.CanvasAnonymous(one.name)
		return parsed, fitIf(ok)
	}), nil
}

func canvasDownload(folder string, items []item) (reading, error) {
	names := newCanvasNames(items)
	// This is probably not a Canvas download if all matching file names have the same "user id" and some
	// other files do not match Canvas's pattern at all. The "id" is then more likely the number of the
	// homework, and treating it as a user would merge the files of different students.
	if len(names.owners) == 1 && names.unambiguous > 1 && names.others > 0 {
		return reading{}, nil
	}
	return namedBy("Canvas", folder, items, names.parse), nil
}

// canvasNames summarizes all file names in a folder. Canvas names a file NAME_USER_UPLOAD_FILE, where
// USER and UPLOAD are numbers. A name may match that pattern by chance, or in several ways, so each
// name is checked against the others.
type canvasNames struct {
	uploads             map[canvasUpload]int       // how many file names can be read as each upload
	owners              map[string]map[string]bool // student names by user id, from unambiguous file names
	first, last         int64                      // the range of upload numbers in unambiguous file names
	unambiguous, others int
}

type canvasUpload struct {
	name, id string
	number   int64
}

func uploadOf(one lms.Item) canvasUpload { return canvasUpload{one.Name, one.ID, one.Upload} }

func newCanvasNames(items []item) canvasNames {
	n := canvasNames{uploads: map[canvasUpload]int{}, owners: map[string]map[string]bool{}}
	for _, one := range items {
		all := lms.Canvas(one.name)
		for _, parsed := range all {
			n.uploads[uploadOf(parsed)]++
		}
		if len(all) == 0 && !IsDocument(one.name) {
			n.others++
		}
		if len(all) != 1 {
			continue
		}
		only := all[0]
		n.unambiguous++
		if n.owners[only.ID] == nil {
			n.owners[only.ID] = map[string]bool{}
		}
		n.owners[only.ID][only.Name] = true
		if only.Upload > 0 && (n.first == 0 || only.Upload < n.first) {
			n.first = only.Upload
		}
		n.last = max(n.last, only.Upload)
	}
	return n
}

func (n canvasNames) parse(one item) (lms.Item, fit) {
	all := lms.Canvas(one.name)
	if len(all) > 0 && one.folder { // an archive that was unpacked in place
		all = all[:1]
	}
	count := len(all)
	// In a real download, each upload number belongs to one file and each user id to one student. Drop
	// the interpretations that contradict this.
	all = slices.DeleteFunc(all, func(parsed lms.Item) bool {
		return !parsed.NoFile && !one.folder && n.uploads[uploadOf(parsed)] > 1 || len(n.owners[parsed.ID]) > 1
	})
	switch {
	case len(all) == 0:
		return lms.Item{}, noFit
	case count == 1, len(all) == 1 && n.uploads[uploadOf(lms.Canvas(one.name)[0])] > 1:
		return all[0], fits
	}
	// The uploads of one assignment have numbers close to one another.
	all = slices.DeleteFunc(all, func(parsed lms.Item) bool {
		return !parsed.NoFile && (parsed.Upload < n.first/2 || parsed.Upload/2 > n.last)
	})
	if len(all) != 1 {
		return lms.Item{}, ambiguous
	}
	// A Canvas site has more files than users, so a real upload number is larger than the user id. If
	// it is not, the remaining interpretation is too doubtful to accept.
	if id, err := strconv.ParseInt(all[0].ID, 10, 64); err == nil && all[0].Upload > id {
		return all[0], fits
	}
	return lms.Item{}, ambiguous
}
