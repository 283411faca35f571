package intake

import "isrgrade/grader/internal/admin/lms"

// brightspaceDownload reads a Brightspace download, which has a folder or a file for each attempt, and
// an index.html.
func brightspaceDownload(folder string, items []item) (reading, error) {
	items = without(items, "index.html")
	firsts, seconds := map[string]bool{}, map[string]bool{}
	names := map[string]bool{}
	for _, one := range items {
		if parsed, ok := lms.Brightspace(one.name); ok {
			firsts[parsed.ID], seconds[parsed.Folder], names[parsed.Name] = true, true, true
		}
	}
	// Each name starts with two numbers, the ids of the student and of the assignment, in either order.
	// The number that all students share is the id of the assignment.
	swapped := len(firsts) == 1 && len(seconds) > 1 && len(names) > 1
	return namedBy("Brightspace", folder, items, func(one item) (lms.Item, fit) {
		parsed, ok := lms.Brightspace(one.name)
		if swapped {
			parsed.ID = parsed.Folder
		}
		return parsed, fitIf(ok)
	}), nil
}
