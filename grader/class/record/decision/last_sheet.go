package decision

import "slices"

// LastSheets holds what "grades fill" and "grades verify" were last given, so that no flag is typed twice.
type LastSheets struct {
	// Files has one element for each set of students, such as a section. The newest comes last.
	Files []SheetFile `json:"files,omitempty"`
	SheetFlags
}

// SheetFlags holds the values of --column and --scale.
type SheetFlags struct {
	Column      string `json:"column,omitempty"`       // the whole heading, in a sheet that has columns for points
	PlainColumn string `json:"plain_column,omitempty"` // the heading in a plain list of students
	Scale       bool   `json:"scale,omitempty"`
}

// A SheetFile is a grade sheet on disk.
type SheetFile struct {
	// Path is relative to the folder above the output folder if the sheet is in there, so that both can be moved or
	// copied together. Otherwise it is absolute.
	Path string   `json:"path"`
	IDs  []string `json:"ids"` // the students who have a row
}

// with returns l after a further command, which has read the sheets in next.
func (l LastSheets) with(next LastSheets) LastSheets {
	for _, file := range next.Files {
		l.Files = append(slices.DeleteFunc(slices.Clone(l.Files), file.replaces), file)
	}
	l.SheetFlags = next.SheetFlags
	return l
}

// replaces reports whether f is a later download of old. A few students may have left the course in between.
func (f SheetFile) replaces(old SheetFile) bool {
	hasRow, common := map[string]bool{}, 0
	for _, id := range f.IDs {
		hasRow[id] = true
	}
	for _, id := range old.IDs {
		if hasRow[id] {
			common++
		}
	}
	return 2*common > len(old.IDs) || f.Path == old.Path && common > 0
}
