package trial

import (
	"cmp"
	"strings"

	"isrgrade/internal/lists"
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
		brokers := lists.AppendNew(nil, strings.Split(value.Text, ",")...)
		if unique := strings.Join(brokers, ","); unique != value.Text {
			deduplicated = strings.Replace(deduplicated, " "+value.Name+"="+value.Text, " "+value.Name+"="+unique, 1)
			firstField = cmp.Or(firstField, value.Name)
		}
	}
	return deduplicated, firstField
}
