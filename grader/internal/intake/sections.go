package intake

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/internal/intake/downloadname"
)

// A large course is often downloaded section by section. This file reads a folder of such downloads as one
// class. An item that fits no download is called a stray, and is graded as a submission of its own.

// section is a folder or zip file in the class's folder that holds a platform's download for one teaching group.
type section struct {
	dirItem
	download Listing // the download's submissions; its Layout is "" if there is no download, or it is still zipped
	zip      string  // the path of a packed download
	err      error   // why the download cannot be read
}

// readSections reads a folder whose items are the downloads of several sections, zipped or not, as one class. It accepts at
// most maxStrays other items beside the downloads. Without that limit, one student in a plain class could hand in something
// that looks like a download, and have it read as a section. If the items are not sections, the returned Listing has an
// empty Layout.
func readSections(folder string, items []dirItem, maxStrays int, skip SkipFunc) (Listing, error) {
	var sections []section
	var strays []dirItem
	for _, item := range items {
		file := filepath.Join(folder, item.name)
		switch found := findDownload(file, item, skip); {
		case found.zip != "" || found.download.Layout != "":
			sections = append(sections, found)
		case item.isDir && isEmptyFolder(file), !item.isDir && IsDocument(item.name): // ignore empty folders, and documents such as a grade sheet
		case len(strays) == maxStrays:
			return Listing{}, nil
		default:
			strays = append(strays, item)
		}
	}
	if len(sections) < max(1, len(strays)) {
		return Listing{}, nil
	}
	class := Listing{Folder: folder}
	for _, item := range sections {
		if item.zip != "" {
			item = class.unpack(item, skip)
		}
		switch {
		case item.err != nil:
			class.Remove()
			return Listing{}, item.err
		case item.download.Layout == "":
			strays = append(strays, item.dirItem)
		default:
			class.addSection(item.name, item.download)
		}
	}
	// The folder is not a set of sections if the items that are not downloads (strays) outnumber the sections, if they are at
	// least as many as the students in the sections, or if the sections are more likely single students.
	if ids := class.separateSharedIDs(); len(class.Sections) < len(strays) || ids <= len(strays) || class.areLikelyStudents(ids) {
		class.Remove()
		return Listing{}, nil
	}
	all := layoutResult{submissions: class.Submissions, notes: class.Notes}.withStrays(class.Layout, folder, strays)
	class.Submissions, class.WithoutProgram, class.Notes = sortWithUniqueIDs(all.submissions), sortWithUniqueIDs(class.WithoutProgram), all.notes
	return class, nil
}

// maxWrapperFolders is how many folders may lie between a section and its download. Sakai, for example, puts
// its download into a folder named after the assignment.
const maxWrapperFolders = 2

// findDownload looks for a download in an item at the given path. It unpacks nothing.
func findDownload(file string, item dirItem, skip SkipFunc) section {
	found := section{dirItem: item}
	for range 1 + maxWrapperFolders {
		if !item.isDir {
			if isPackedDownload(file) {
				found.zip = file
			}
			break
		}
		items, _ := listFolder(file, skip) // an unreadable folder is reported when it is graded
		if class, err := readLayout(file, items); class.Layout != PlainLayout && !holdsStudentClones(class) {
			found.download, found.err = class, err
			break
		}
		if len(items) != 1 {
			break
		}
		item, file = items[0], filepath.Join(file, items[0].name)
	}
	return found
}

// holdsStudentClones reports whether what looks like a GitHub Classroom download is only one student's Git
// repositories. In a real download, their names are the assignment's name followed by the id, not the id alone.
func holdsStudentClones(class Listing) bool {
	return class.Layout == classroomLayout && !slices.ContainsFunc(class.Submissions, func(student Submission) bool { return student.ID != student.DownloadName })
}

// isPackedDownload reports whether a file is a zip archive of a platform's download: most of its names, at the top level or
// below a few enclosing folders, follow a platform's pattern. It only lists the archive, so that a student's own zip file is
// not unpacked as a section.
func isPackedDownload(file string) bool {
	if !strings.EqualFold(filepath.Ext(file), ".zip") {
		return false
	}
	const maxListedItems = 100_000
	lister := archive.NewUnpacker(archive.Limits{Packed: maxDownloadPacked, Unpacked: maxDownloadUnpacked, Items: maxListedItems})
	items, _ := lister.List(file) // a damaged archive is reported when it is graded
	for depth := range 1 + maxWrapperFolders {
		known, other := map[string]bool{}, map[string]bool{}
		for _, item := range items {
			switch names := strings.Split(item.Name, "/"); {
			case len(names) <= depth || names[0] == "__MACOSX" || strings.HasPrefix(names[depth], "."):
			case downloadname.IsDownloadName(names[depth]) || gradescopeFolder.MatchString(names[depth]):
				known[names[depth]] = true
			case !IsDocument(names[depth]):
				other[names[depth]] = true
			}
		}
		if len(known) > 0 || len(other) != 1 {
			return len(known) > len(other)
		}
	}
	return false
}

// unpack unpacks the zipped download of one course section into a temporary folder, and finds the submissions in it.
func (c *Listing) unpack(packed section, skip SkipFunc) section {
	folder, notes, err := c.Unpack(packed.zip)
	if _, ok := errors.AsType[*archive.RefusedError](err); ok {
		// A refused archive is graded as a single submission, whose report then says why it was refused.
		return section{dirItem: packed.dirItem}
	} else if err != nil {
		return section{err: err}
	}
	found := findDownload(folder, dirItem{isDir: true}, skip)
	found.dirItem, found.download.Notes = packed.dirItem, append(found.download.Notes, notes...)
	return found
}

// addSection adds the students of one section's download to the class. It prefixes the names of their uploads with the name of
// the section, as in "tue/NAME".
func (c *Listing) addSection(name string, download Listing) {
	c.Sections = append(c.Sections, name)
	if !strings.Contains(c.Layout, download.Layout) {
		c.Layout = strings.TrimPrefix(c.Layout+", "+download.Layout, ", ")
	}
	for _, note := range download.Notes {
		c.Notes = append(c.Notes, name+": "+note)
	}
	for _, student := range download.Submissions {
		student.DownloadName = name + "/" + student.DownloadName
		for i := range student.Uploads {
			student.Uploads[i].Item = name + "/" + student.Uploads[i].Item
		}
		c.Submissions = append(c.Submissions, student)
	}
	c.WithoutProgram = append(c.WithoutProgram, download.WithoutProgram...)
}

// areLikelyStudents reports whether the folders that were read as sections are more likely the folders of single students. The
// argument ids is the number of distinct student ids found in them. For example, if each student's folder holds
// hw_1_2_leader.c, each looks like a download from Canvas, but all of them yield the same id.
func (c Listing) areLikelyStudents(ids int) bool {
	return (c.Layout == canvasLayout || c.Layout == classroomLayout) && 2*ids <= max(2, len(c.Submissions))
}

// separateSharedIDs handles student ids that occur in several sections. If the student has the same files in each, one
// submission is kept. If the files differ, all are graded, under ids such as "tue/501", because only the instructor knows
// which submission counts. separateSharedIDs returns the number of distinct ids.
func (c *Listing) separateSharedIDs() int {
	byID := map[string][]Submission{}
	furtherTables := map[string][]string{} // those of the dropped copies, by the DownloadName of the one that is kept
	c.Submissions = slices.DeleteFunc(c.Submissions, func(student Submission) bool {
		if at := slices.IndexFunc(byID[student.ID], student.sameAs); at >= 0 {
			kept := byID[student.ID][at].DownloadName
			furtherTables[kept] = append(furtherTables[kept], student.Tables...)
			return true
		}
		byID[student.ID] = append(byID[student.ID], student)
		return false
	})
	for i, student := range c.Submissions {
		c.Submissions[i].Tables = slices.Concat(student.Tables, furtherTables[student.DownloadName])
		if len(byID[student.ID]) > 1 {
			c.Submissions[i].ID, c.Submissions[i].SharedID = path.Dir(student.DownloadName)+"/"+student.ID, student.ID
			c.Notes = append(c.Notes, fmt.Sprintf("%s has different files in several sections; those in %s are graded as %s",
				cmp.Or(student.Name, student.ID), path.Dir(student.DownloadName), c.Submissions[i].ID))
		}
	}
	c.WithoutProgram = slices.DeleteFunc(c.WithoutProgram, func(student Submission) bool {
		seen := byID[student.ID] != nil
		byID[student.ID] = append(byID[student.ID], student)
		return seen
	})
	return len(byID)
}

// sameAs reports whether two submissions from different sections have the same file name and content.
func (s Submission) sameAs(other Submission) bool {
	digest, err := Digest(s.Uploads, "")
	otherDigest, otherErr := Digest(other.Uploads, "")
	return errors.Join(err, otherErr) == nil && digest == otherDigest && path.Base(s.DownloadName) == path.Base(other.DownloadName)
}
