package trial

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// withoutDuplicates removes duplicate brokers from the lists of a reply, and returns the name of the
// first list that had any. A program that appends to a list without checking prints such duplicates.
// Its replies are wrong, but the diagnosis can still use the membership of the list.
func withoutDuplicates(reply string, fitted *reference.Fitted) (once, list string) {
	once = reply
	for _, value := range fitted.Values {
		if value.Arg == nil || value.Arg.Kind != reference.Brokers {
			continue
		}
		var brokers []string
		for broker := range strings.SplitSeq(value.Text, ",") {
			if !slices.Contains(brokers, broker) {
				brokers = append(brokers, broker)
			}
		}
		if different := strings.Join(brokers, ","); different != value.Text {
			once = strings.Replace(once, " "+value.Name+"="+value.Text, " "+value.Name+"="+different, 1)
			if list == "" {
				list = value.Name
			}
		}
	}
	return once, list
}
