package tolerant

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// separateBrokers reads a list of brokers that was printed without separators, such as ISR=56. Such a list looks like
// a single broker, so only the brokers of the trace can tell.
func (r *Reply) separateBrokers(trace *cases.Trace) {
	if !r.IsComplete {
		return
	}
	for _, field := range trace.Model.Grammar.Replies[r.shape].Fields {
		if field.Kind != reference.Brokers {
			continue
		}
		joined, _ := r.Value(field.Label)
		list := inReplicaOrder(joined, trace)
		if len(list) < 2 {
			continue
		}
		want := strings.Join(list, ",")
		r.Text = strings.Replace(r.Text, " "+field.Label+"="+joined, " "+field.Label+"="+want, 1)
		label := trace.Model.Word(field.Label) + "="
		fault := Fault{Kind: Separator, Line: r.Line, Text: r.Printed, Field: label + joined, Want: label + want}
		r.Faults = append(r.Faults, fault)
	}
}

// inReplicaOrder splits digits into ids of the trace's brokers, in their order. It returns nil if that fails, or if the
// digits are the id of one broker.
func inReplicaOrder(digits string, trace *cases.Trace) []string {
	if len(digits) < 2 || strings.Contains(digits, ",") {
		return nil
	}
	var all []string
	for _, broker := range trace.Config.Brokers {
		all = append(all, fmt.Sprint(broker))
	}
	if slices.Contains(all, digits) {
		return nil
	}
	return split(digits, all)
}

// split returns the first subsequence of ids that makes up the digits, or nil.
func split(digits string, ids []string) []string {
	for i, id := range ids {
		rest, found := strings.CutPrefix(digits, id)
		if found && rest == "" {
			return []string{id}
		}
		if !found {
			continue
		}
		if others := split(rest, ids[i+1:]); others != nil {
			return append([]string{id}, others...)
		}
	}
	return nil
}

// JoinsBrokers reports whether one of some well-formed replies, in the handout's format, has such a list.
func JoinsBrokers(trace *cases.Trace, replies []string) bool {
	for _, shape := range trace.Model.Grammar.Replies {
		for _, field := range shape.Fields {
			isJoined := func(reply string) bool {
				value, _ := Reply{Text: reply}.Value(field.Label)
				return len(inReplicaOrder(value, trace)) > 1
			}
			if field.Kind == reference.Brokers && slices.ContainsFunc(replies, isJoined) {
				return true
			}
		}
	}
	return false
}
