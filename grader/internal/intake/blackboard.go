package intake

import (
	"path/filepath"
	"regexp"
	"strings"

	"isrgrade/grader/internal/intake/downloadname"
)

// receiptName matches the first line of a receipt, the text file that Blackboard adds for each attempt:
// "Name: Ada Lovelace (ada)".
var receiptName = regexp.MustCompile(`^[^:]+: *(.*?) *\(([^()]+)\)\s*$`)

// readBlackboard reads Blackboard's "Assignment File Download". A submission's id is the student's
// user name, which is taken from the receipt. If there is no receipt, the id is the part of the file
// name that follows the assignment's name.
func readBlackboard(folder string, items []dirItem) (layoutResult, error) {
	var stems []string
	users := map[string]Member{} // indexed by the ASSIGNMENT_USER prefix of the file names
	assignment := ""
	for _, item := range items {
		parsed, ok := downloadname.Blackboard(item.name)
		if !ok {
			continue
		}
		stems = append(stems, parsed.ID)
		if !parsed.NoFile {
			continue
		}
		if m := receiptName.FindStringSubmatch(firstLine(filepath.Join(folder, item.name))); m != nil && strings.HasSuffix(parsed.ID, "_"+m[2]) {
			users[parsed.ID], assignment = Member{ID: m[2], Name: m[1]}, strings.TrimSuffix(parsed.ID, m[2])
		}
	}
	if assignment == "" {
		assignment = sharedPrefix(stems, "_")
	}
	return groupByStudent("Blackboard", folder, items, func(item dirItem) (downloadname.Item, nameMatch) {
		parsed, ok := downloadname.Blackboard(item.name)
		if user, found := users[parsed.ID]; found {
			parsed.ID, parsed.Name = user.ID, user.Name
		} else if parsed.ID != assignment {
			parsed.ID = strings.TrimPrefix(parsed.ID, assignment)
		}
		return parsed, matchIf(ok)
	}), nil
}

// firstLine returns the first line of a regular file; "" if it cannot be read.
func firstLine(path string) string {
	text, _ := readFileStart(path)
	line, _, _ := strings.Cut(string(text), "\n")
	return line
}
