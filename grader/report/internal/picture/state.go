package picture

import (
	"fmt"
	"strconv"
	"strings"

	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// stateWidth is the width, in characters, of the panel below the timeline that describes the state in
// words.
const stateWidth = 78

// describe returns the state after the command as wrapped lines of text. They describe the partition,
// each broker, and the pending requests.
func (s *step) describe(brokers []int64) []string {
	lines := []string{joinFacts(s.After.Facts, s.Time)}
	if isr := membersOf(s.After, brokers); isr != "" {
		lines[0] = strings.TrimSpace(lines[0] + " " + reference.LabelISR + " " + isr + ".")
	}
	for i := range s.After.Brokers {
		broker := &s.After.Brokers[i]
		lines = append(lines, fmt.Sprintf("broker %d: %s. %s", brokers[i], brokerStatus(broker), joinFacts(broker.Facts, s.Time)))
	}
	for _, waiting := range s.After.Waiting {
		lines = append(lines, "waiting: "+waiting)
	}
	var wrapped []string
	for _, line := range lines {
		text := textfmt.WrapTo(stateWidth, "", "    ", line)
		wrapped = append(wrapped, strings.Split(strings.TrimSuffix(text, "\n"), "\n")...)
	}
	return wrapped
}

func brokerStatus(broker *reference.BrokerView) string {
	var words []string
	if broker.Leads {
		words = append(words, "leader")
	}
	if broker.Down {
		words = append(words, "down")
	}
	if broker.Also != "" { // a further status, such as "fenced"
		words = append(words, broker.Also)
	}
	if broker.LEO != reference.Missing {
		words = append(words, reference.LabelLEO+" "+strconv.FormatInt(broker.LEO, 10))
	}
	membership := "not in the ISR"
	if broker.InISR {
		membership = "in the ISR"
	}
	return strings.Join(append(words, membership), ", ")
}

// joinFacts formats facts, which are named values of the state, as one sentence. A fact that is a time in the past is
// followed by how many milliseconds before now it was.
func joinFacts(facts []reference.Fact, now int64) string {
	var words []string
	for _, fact := range facts {
		word := fact.Name + " " + fact.Value
		if then, err := strconv.ParseInt(fact.Value, 10, 64); fact.Past && err == nil {
			word += fmt.Sprintf(" (%d ms ago)", now-then)
		}
		words = append(words, word)
	}
	if len(words) == 0 {
		return ""
	}
	return strings.Join(words, ", ") + "."
}

// membersOf returns the ids of the in-sync replicas separated by commas, as they appear in a program's
// output.
func membersOf(view reference.View, brokers []int64) string {
	var ids []string
	for i := range view.Brokers {
		if view.Brokers[i].InISR {
			ids = append(ids, strconv.FormatInt(brokers[i], 10))
		}
	}
	return strings.Join(ids, ",")
}
