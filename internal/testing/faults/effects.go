package faults

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference/isr"
)

// HasEffect reports whether the output for a trace of isr shows early-rejoin, lenient-shrink or hw-decreases. It
// follows their definitions, and shares no code with the diagnosis, whose names it checks.
func HasEffect(id string, trace *cases.Trace, output string) bool {
	config, right := isr.ReadConfig(&trace.Config), valuesOf("HW", string(trace.Output()))
	members, hws := valuesOf("ISR", output), valuesOf("HW", output)
	latest, reply := make([]isr.Command, len(config.Replicas)), 0
	for _, command := range isr.AllFromGeneric(trace.Commands()) {
		if command.Kind == isr.Fetch {
			latest[command.Follower] = command
		}
		if command.Kind != isr.Status || reply >= min(len(members), len(hws)) {
			continue
		}
		if id == "hw-decreases" && reply > 0 && number(hws[reply]) < number(hws[reply-1]) {
			return true
		}
		for follower := 1; follower < len(latest); follower++ {
			isIn := func(reply int) bool {
				return slices.Contains(strings.Split(members[reply], ","), strconv.FormatInt(config.Replicas[follower], 10))
			}
			if id == "lenient-shrink" && isIn(reply) && command.Time-latest[follower].Time > config.LagMax {
				return true
			}
			if id != "early-rejoin" || reply == 0 || isIn(reply-1) || !isIn(reply) || hws[reply-1] != right[reply-1] {
				continue
			}
			hw := right[reply-1]
			if hws[reply] == right[reply] {
				hw = right[reply]
			}
			if latest[follower].Offset < number(hw) {
				return true
			}
		}
		reply++
	}
	return false
}

func number(text string) int64 {
	value, _ := strconv.ParseInt(text, 10, 64)
	return value
}

func valuesOf(label, output string) (values []string) {
	for word := range strings.FieldsSeq(output) {
		if value, found := strings.CutPrefix(word, label+"="); found {
			values = append(values, value)
		}
	}
	return values
}
