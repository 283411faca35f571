package intake

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Listing describes the submissions that [Find] found in a folder.
type Listing struct {
	Layout         string       // the platform that exported the folder, or PlainLayout if none was recognized
	Folder         string       // the folder with the submissions: the given one or its only subfolder
	Submissions    []Submission // sorted by ID
	WithoutProgram []Submission // students with nothing to grade, such as those who typed text
	Notes          []string
	// OneFolder reports whether the only submission is a plain folder.
	OneFolder bool
	Sections  []string // if the class was downloaded in sections (teaching groups), the name of each download in Folder

	removals []func() error // each deletes a temporary folder
}

// SkipFunc reports whether a file or folder in a class's folder is to be ignored.
type SkipFunc func(path string, isFolder bool) bool

// Find lists the submissions in a folder, without hidden files and system files. If the folder
// holds only one folder with a platform's export or with sections, the submissions are those in there.
// The caller must call [Listing.Remove].
func Find(folder string, skip SkipFunc) (Listing, error) {
	items, err := listFolder(folder, skip)
	if err != nil {
		return Listing{}, err
	}
	if len(items) != 1 || !items[0].isDir {
		return readClass(folder, items, skip)
	}
	outer, err := readLayout(folder, items)
	if err != nil || outer.Layout != PlainLayout {
		return outer, err
	}
	outer.OneFolder = true
	folder = filepath.Join(folder, items[0].name)
	if items, err = listFolder(folder, skip); err != nil {
		return outer, nil // the error is reported when this submission is graded
	}
	inner, err := readClass(folder, items, skip)
	if err != nil || inner.Layout == PlainLayout {
		return outer, err
	}
	return inner, nil
}

// readClass reads the items of a folder as one download from a platform, or as the downloads of several sections (teaching
// groups). In the second case, up to half of the items may be ordinary submissions that lie beside the downloads.
func readClass(folder string, items []dirItem, skip SkipFunc) (Listing, error) {
	class, err := readLayout(folder, items)
	maxStrays := len(items) / 2 // with more items that are not downloads, the folder is probably a plain class
	// Downloads of course sections with names like CS_101_2026_tue are easily mistaken for Canvas files. Read such a folder
	// as sections instead, but only if every item in it is a download.
	if class.Layout == canvasLayout {
		maxStrays = 0
	} else if class.Layout != PlainLayout {
		return class, err
	}
	if sections, err := readSections(folder, items, maxStrays, skip); err != nil || sections.Layout != "" {
		return sections, err
	}
	return class, err
}

// readLayout recognizes which platform exported the items, and groups them into submissions.
func readLayout(folder string, items []dirItem) (Listing, error) {
	for _, layout := range layouts() {
		result, err := layout.read(folder, items)
		if err != nil || result.recognized {
			return Listing{Layout: layout.name, Folder: folder, Submissions: sortWithUniqueIDs(result.submissions), WithoutProgram: sortWithUniqueIDs(result.withoutProgram), Notes: result.notes}, err
		}
	}
	submissions := sortWithUniqueIDs(withIDsFromNames(plainSubmissions(folder, items)))
	return Listing{Layout: PlainLayout, Folder: folder, Submissions: submissions}, nil
}

type dirItem struct {
	name  string
	isDir bool
}

func listFolder(folder string, skip SkipFunc) ([]dirItem, error) {
	found, err := os.ReadDir(folder)
	if err != nil {
		return nil, fmt.Errorf("read the class's folder: %w", err)
	}
	var items []dirItem
	for _, entry := range found {
		if !strings.HasPrefix(entry.Name(), ".") && !isSystemFile(entry) && !skip(filepath.Join(folder, entry.Name()), entry.IsDir()) {
			items = append(items, dirItem{entry.Name(), entry.IsDir()})
		}
	}
	return items, nil
}

// isSystemFile reports whether an item is not a submission but something that an operating system or a
// platform put into the class's folder.
func isSystemFile(entry os.DirEntry) bool {
	systemNames := []string{"thumbs.db", "desktop.ini", "readme", "readme.md", "readme.txt"}
	if entry.IsDir() {
		systemNames = []string{"__macosx", "lost+found", "__pycache__", "$recycle.bin", "system volume information"}
	}
	return slices.Contains(systemNames, strings.ToLower(entry.Name()))
}
