package mirror

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/internal/intake/downloadname"
)

// RecallNumbers gives the students of a class the participant numbers that the output folder has, if Moodle hides
// those from the teacher. Their ids then stay as a download or a colleague has made them.
func (e Earlier) RecallNumbers(class *moodle.ClassState) {
	if !class.HidesNumbers {
		return
	}
	numbers := map[string]string{} // by user id or email address
	add := func(number string, keys ...string) {
		for _, key := range keys {
			if number != "" && key != "" {
				numbers[strings.ToLower(key)] = number
			}
		}
	}
	for _, row := range e.Rows {
		add(row.Snapshot.Participant, row.Email)
	}
	for _, s := range slices.Concat(e.Gone, e.Submissions) {
		if item, _, isOfMoodle := downloadname.Moodle(path.Base(s.Program)); isOfMoodle && !class.TeamSubmission {
			add(item.ID, append([]string{s.Email}, s.Keys...)...)
		}
	}
	for user, person := range e.People(class) {
		s := class.Student(user)
		if number := cmp.Or(numbers[person.User], numbers[strings.ToLower(person.Email)]); s.Number == 0 {
			s.Number, _ = strconv.ParseInt(number, 10, 64) // Without a number, it stays 0.
		}
		class.Numbers = append(class.Numbers, s.Number)
	}
}
