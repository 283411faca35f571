package moodlelogin

import "isrgrade/cmd/isrgrade/internal/usage"

// TwoPenalties returns the error for a file of settings that has a late rule, although Moodle has its own penalty.
func TwoPenalties(file string) error {
	const text = "Moodle's own late penalty is on for this assignment, so with the key late, students would lose " +
		`points twice; remove the key from %s and run batch, ` +
		`or switch "Grade penalties" off in the assignment's settings`
	return usage.Errorf(text, file)
}
