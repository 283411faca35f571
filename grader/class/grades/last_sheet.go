package grades

import (
	"os"
	"path/filepath"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// LastFlags returns the remembered values of --column and --scale.
func (b Grades) LastFlags() decision.SheetFlags { return b.Store.Last.SheetFlags }

// LastSheets returns the paths of the remembered sheets, one for each set of students. Until a sheet has been read,
// that is the roster, if it is a platform's download.
func (b Grades) LastSheets() []string { return lastSheets(b.out, b.Store.Last) }

func lastSheets(out string, last decision.LastSheets) (paths []string) {
	for _, file := range last.Files {
		path := filepath.FromSlash(file.Path)
		if !filepath.IsAbs(path) {
			path = filepath.Join(filepath.Dir(osfile.RealPath(out)), path)
		}
		paths = append(paths, shortPath(path))
	}
	if paths != nil {
		return paths
	}
	if roster := session.LoadState(out).RosterCopy; session.ReadDownload(roster.File, roster.Content) != nil {
		return []string{shortPath(roster.File)}
	}
	return nil
}

// shortPath returns a path as the user would type it.
func shortPath(path string) string { return relativeIfInside(osfile.RealPath("."), path) }

// relativeIfInside returns the path of a file relative to the real path of a folder that has it, and otherwise its
// absolute path.
func relativeIfInside(folder, file string) string {
	file = osfile.RealParentPath(file)
	if inside, err := filepath.Rel(folder, file); err == nil && filepath.IsLocal(inside) {
		return inside
	}
	return file
}

// withLast adds a sheet's file and flags to what is stored of it, unless there is a doubt about them.
func (b Grades) withLast(sheet decision.Sheet, filled sheetroute.Result) decision.Sheet {
	if filled.Doubts != nil {
		return sheet
	}
	sheet.Last = &decision.LastSheets{SheetFlags: filled.Flags}
	if info, err := os.Stat(filled.Source); err != nil || !info.Mode().IsRegular() { // a pipe cannot be read again
		return sheet
	}
	path := relativeIfInside(filepath.Dir(osfile.RealPath(b.out)), filled.Source)
	file := decision.SheetFile{Path: filepath.ToSlash(path)}
	for _, row := range filled.Record.Rows {
		file.IDs = append(file.IDs, row.ID)
	}
	sheet.Last.Files = []decision.SheetFile{file}
	return sheet
}

// NextFill says which flags the next "grades fill" needs.
type NextFill struct {
	Sheet string // the file that it reads without --sheet, or "" if it needs that flag
	// IsKnown is set if a sheet could be read, so that NeedsColumn and NeedsScale say something.
	IsKnown, NeedsColumn, NeedsScale bool
}

// PlanFill looks at the sheet that an output folder with scores out of total will fill next. That is the given file
// or, if it is "", the remembered one.
func PlanFill(out, file string, total result.Points) (next NextFill) {
	state, _ := session.ReadState(out) // an unreadable folder remembers nothing
	paths := lastSheets(out, state.Store.Last)
	if len(paths) == 1 {
		next.Sheet = paths[0]
	}
	if file == "" && paths != nil {
		file = paths[len(paths)-1]
	}
	content, err := inputfile.Read(file, collect.MaxSheetSize)
	if err != nil { // the user may have removed the download
		next.IsKnown = state.Store.Last.Column != ""
		return next
	}
	sheet := session.ReadDownload(file, content)
	if sheet == nil {
		return NextFill{}
	}
	next.IsKnown = true
	next.NeedsColumn, next.NeedsScale = sheet.MissingFlags(state.Store.Last.SheetFlags, total)
	return next
}
