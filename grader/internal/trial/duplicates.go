package trial

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// withoutDuplicates removes duplicate brokers from the lists in a reply. It also returns the name of the
// first field that had a duplicate. A program prints duplicates if it appends a broker to a list without
// checking whether it is already there. Such a reply is wrong, but it still tells the diagnosis which
// brokers are in the list. The argument parsed holds the reply's fields.
func withoutDuplicates(reply string, parsed *reference.Fitted) (deduplicated, firstField string) {
	deduplicated = reply
	for _, value := range parsed.Values {
		if value.Arg == nil || value.Arg.Kind != reference.Brokers {
			continue
		}
		var brokers []string
		for broker := range strings.SplitSeq(value.Text, ",") {
			if !slices.Contains(brokers, broker) {
				brokers = append(brokers, broker)
			}
		}
		if unique := strings.Join(brokers, ","); unique != value.Text {
			deduplicated = strings.Replace(deduplicated, " "+value.Name+"="+value.Text, " "+value.Name+"="+unique, 1)
			if firstField == "" {
				firstField = value.Name
			}
		}
	}
	return deduplicated, firstField
}
