package intake

import (
	"slices"
	"strconv"

	"isrgrade/grader/internal/intake/downloadname"
)

// readAnonymousCanvas reads the download of an assignment that is graded anonymously.
func readAnonymousCanvas(folder string, items []dirItem) (layoutResult, error) {
	return groupByStudent("Canvas", folder, items, func(item dirItem) (downloadname.Item, nameMatch) {
		parsed, ok := downloadname.CanvasAnonymous(item.name)
		return parsed, matchIf(ok)
	}), nil
}

func readCanvas(folder string, items []dirItem) (layoutResult, error) {
	names := newCanvasNames(items)
	// This is probably not a Canvas download if all matching file names have the same "user id" and some
	// other files do not match Canvas's pattern at all. The "id" is then more likely the number of the
	// homework, and treating it as a user would merge the files of different students.
	if len(names.owners) == 1 && names.unambiguous > 1 && names.unmatched > 0 {
		return layoutResult{}, nil
	}
	return groupByStudent("Canvas", folder, items, names.parse), nil
}

// canvasNames summarizes all file names in a folder. Canvas names a file NAME_USER_UPLOAD_FILE, where
// USER and UPLOAD are numbers. A name may match that pattern by chance, or in several ways, so each
// name is checked against the others.
type canvasNames struct {
	uploads                map[canvasUpload]int       // how many file names can be read as each upload
	owners                 map[string]map[string]bool // student names by user id, from unambiguous file names
	minUpload, maxUpload   int64                      // the range of upload numbers in unambiguous file names
	unambiguous, unmatched int                        // how many names have one interpretation, and how many have none
}

type canvasUpload struct {
	name, id string
	number   int64
}

func uploadOf(item downloadname.Item) canvasUpload {
	return canvasUpload{item.Name, item.ID, item.UploadID}
}

func newCanvasNames(items []dirItem) canvasNames {
	n := canvasNames{uploads: map[canvasUpload]int{}, owners: map[string]map[string]bool{}}
	for _, item := range items {
		parses := downloadname.Canvas(item.name)
		for _, parsed := range parses {
			n.uploads[uploadOf(parsed)]++
		}
		if len(parses) == 0 && !IsDocument(item.name) {
			n.unmatched++
		}
		if len(parses) != 1 {
			continue
		}
		only := parses[0]
		n.unambiguous++
		if n.owners[only.ID] == nil {
			n.owners[only.ID] = map[string]bool{}
		}
		n.owners[only.ID][only.Name] = true
		if only.UploadID > 0 && (n.minUpload == 0 || only.UploadID < n.minUpload) {
			n.minUpload = only.UploadID
		}
		n.maxUpload = max(n.maxUpload, only.UploadID)
	}
	return n
}

// parse picks the interpretation of an item's name that agrees with the other names.
func (n canvasNames) parse(item dirItem) (downloadname.Item, nameMatch) {
	parses := downloadname.Canvas(item.name)
	// A folder with the name of a Canvas file is taken to be an uploaded archive that was unpacked in place.
	if len(parses) > 0 && item.isDir {
		parses = parses[:1]
	}
	count := len(parses)
	// In a real download, each upload number belongs to one file and each user id to one student. Drop
	// the interpretations that contradict this.
	parses = slices.DeleteFunc(parses, func(parsed downloadname.Item) bool {
		return !parsed.NoFile && !item.isDir && n.uploads[uploadOf(parsed)] > 1 || len(n.owners[parsed.ID]) > 1
	})
	switch {
	case len(parses) == 0:
		return downloadname.Item{}, noMatch
	// Accept a name that has only one interpretation. Also accept the only remaining interpretation if the first one was
	// dropped because another file has the same upload number.
	case count == 1, len(parses) == 1 && n.uploads[uploadOf(downloadname.Canvas(item.name)[0])] > 1:
		return parses[0], uniqueMatch
	}
	// The uploads of one assignment have similar numbers. Drop the interpretations whose upload number is more than a factor
	// of two outside the range seen in the unambiguous names.
	parses = slices.DeleteFunc(parses, func(parsed downloadname.Item) bool {
		return !parsed.NoFile && (parsed.UploadID < n.minUpload/2 || parsed.UploadID/2 > n.maxUpload)
	})
	if len(parses) != 1 {
		return downloadname.Item{}, ambiguousMatch
	}
	// A Canvas site has more files than users, so a real upload number is larger than the user id. If
	// it is not, the remaining interpretation is too doubtful to accept.
	if id, err := strconv.ParseInt(parses[0].ID, 10, 64); err == nil && parses[0].UploadID > id {
		return parses[0], uniqueMatch
	}
	return downloadname.Item{}, ambiguousMatch
}
