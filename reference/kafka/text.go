package kafka

import (
	"strconv"
	"strings"
)

// Text returns the brokers' ids in ascending order, separated by commas.
func (s Set) Text(c *Config) string {
	var words []string
	for _, broker := range s.sortedByID(c) {
		words = append(words, strconv.FormatInt(c.Brokers[broker].ID, 10))
	}
	return strings.Join(words, ",")
}

// Text formats the change as STATUS prints it: "none", "+7" if broker 7 is joining the ISR, or "-6,7"
// if brokers 6 and 7 are leaving it.
func (change Change) Text(c *Config) string {
	if change.Kind == NoChange {
		return pendingNone
	}
	return string(pendingSigns[change.Kind]) + change.Brokers.Text(c)
}
