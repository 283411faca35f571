package result

import "fmt"

// WithEdition appends an edition, such as [Identity.Edition], to the name of an exercise. It appends nothing for 0.
func WithEdition(exercise string, edition int) string {
	if edition == 0 {
		return exercise
	}
	return fmt.Sprintf("%s, edition %d", exercise, edition)
}
