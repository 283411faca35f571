package reference

import (
	"slices"
	"strings"
)

// An Unchanged says why some commands leave a field of the state as it is. The notes on a command mostly say what it
// changes, and so they do not help a student whose program changes too much.
type Unchanged struct {
	Field string // the label of the field in the printed state
	Verbs string // the names of the commands, separated by spaces; "" stands for all
	// These two apply to the field of one broker. IsOwn requires that the command names that broker, and Leads that the
	// broker is the leader after the command.
	IsOwn, Leads bool
	Why          string // a clause that holds whenever the row applies
}

// WhyUnchanged returns the Why of the first of m.Unchanged that applies to a situation, or "". The situation has one
// verb, and no Why.
func (m *Model) WhyUnchanged(situation Unchanged) string {
	for _, row := range m.Unchanged {
		hasVerb := row.Verbs == "" || slices.Contains(strings.Fields(row.Verbs), situation.Verbs)
		hasBroker := (!row.IsOwn || situation.IsOwn) && (!row.Leads || situation.Leads)
		if row.Field == situation.Field && hasVerb && hasBroker {
			return row.Why
		}
	}
	return ""
}
