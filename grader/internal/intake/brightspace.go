package intake

import "isrgrade/grader/internal/intake/downloadname"

// readBrightspace reads a Brightspace download, which has a folder or a file for each attempt, and
// an index.html.
func readBrightspace(folder string, items []dirItem) (layoutResult, error) {
	items = withoutFiles(items, "index.html")
	firsts, seconds := map[string]bool{}, map[string]bool{}
	names := map[string]bool{}
	for _, item := range items {
		if parsed, ok := downloadname.Brightspace(item.name); ok {
			firsts[parsed.ID], seconds[parsed.AssignmentID], names[parsed.Name] = true, true, true
		}
	}
	// Each name starts with two numbers, the ids of the student and of the assignment, in either order.
	// The number that all students share is the id of the assignment.
	swapped := len(firsts) == 1 && len(seconds) > 1 && len(names) > 1
	return groupByStudent("Brightspace", folder, items, func(item dirItem) (downloadname.Item, nameMatch) {
		parsed, ok := downloadname.Brightspace(item.name)
		if swapped {
			parsed.ID = parsed.AssignmentID
		}
		return parsed, matchIf(ok)
	}), nil
}
