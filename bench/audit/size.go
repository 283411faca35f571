package main

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/grader/result"
)

// This file tests the claim that a program fails only beyond some size. It changes one quantity of a trace at a time, because a
// false claim blames one quantity for a failure that needs another.

// sizeID matches the id of a condition about size, such as "time-over-31-bits" or "brokers-above-8". It does not match the id
// for several quantities that must be large together, which states no limit that could be tested.
var sizeID = regexp.MustCompile(`^(.+?)(-sum)?-(?:above-(\d+)|over-(\d+)-bits)$`)

var quantityOfID = map[string]limits.Quantity{
	"time": limits.Time, "offset": limits.Offset, "epoch": limits.Epoch, "id": limits.BrokerID, "request-id": limits.RequestID,
	"brokers": limits.Brokers, "waiting": limits.Waiting, "name": limits.Name,
}

// beyondSize returns a predicate that reports whether a trace exceeds the limit in a condition's id. The id names only a
// quantity, so the predicate looks at all fields of that quantity. If the id states no limit, the predicate is always true.
func beyondSize(track, id string) func(*cases.Trace) bool {
	match := sizeID.FindStringSubmatch(id)
	if match == nil {
		return func(*cases.Trace) bool { return true }
	}
	kind, isSum := match[1], match[2] != ""
	limit, _ := strconv.ParseUint(match[3]+match[4], 10, 64)
	if match[4] != "" {
		limit = 1<<limit - 1
	}
	return func(trace *cases.Trace) bool {
		switch kind {
		case "commands":
			return uint64(len(trace.Steps)) > limit
		case "line":
			return slices.ContainsFunc(strings.Split(string(trace.Input()), "\n"), func(line string) bool { return uint64(len(line)) > limit })
		}
		numbers := limits.Numbers(track, trace, quantityOfID[kind])
		return slices.ContainsFunc(numbers, func(n limits.Number) bool {
			if isSum && n.Quantity == limits.Time { // the first time is the duration in the header
				n.Base = numbers[0].Value
			}
			return uint64(n.Value)+uint64(n.Base) > limit
		})
	}
}

// beyondAnySize is like beyondSize, for a condition that may join several sizes with "or".
func beyondAnySize(track string, condition *result.Condition) func(*cases.Trace) bool {
	return func(trace *cases.Trace) bool {
		return slices.ContainsFunc(append([]string{condition.ID}, condition.Or...), func(id string) bool { return beyondSize(track, id)(trace) })
	}
}

// checkSize tests the finding about size, if the report has one. The program must fail the finding's trace. If the finding
// blames one size for every failure, the program must also fail that trace with small ids, and pass all traces within the limit.
func (a *claimAudit) checkSize() error {
	at := slices.IndexFunc(a.result.Findings, func(f result.Finding) bool { return f.ID == result.FaultSize })
	if at < 0 {
		return nil
	}
	finding := a.result.Findings[at]
	example, err := a.exercise.Parse(finding.ID, []byte(finding.Counterexample.Trace))
	if err != nil {
		return err
	}
	a.record(claimTrace, "the program fails this large trace", unless(a.process.fails(example), finding.Counterexample.Trace))
	condition := a.result.FailsWhen
	if condition == nil || !sizeID.MatchString(condition.ID) || len(condition.Or) > 0 {
		return nil
	}
	builtIn, err := a.exercise.BuiltIn()
	if err != nil {
		return err
	}
	isBeyond := beyondSize(a.track, condition.ID)
	var inflated []*cases.Trace
	for _, c := range builtIn {
		inflated = append(inflated, a.inflated(c.Trace)...)
	}
	passesBeyond := firstWhere(where(a.withSmallIDs(example), isBeyond), a.process.passes)
	failsWithin := firstWhere(inflated, func(trace *cases.Trace) bool { return !isBeyond(trace) && a.process.fails(trace) })
	a.record(claimSize, finding.Title, cmp.Or(labeled("it passes", passesBeyond), labeled("it fails", failsWithin)))
	return nil
}

// labeled returns the trace with a comment line in front of it, or "" if the trace is "".
func labeled(comment, trace string) string {
	return unless(trace == "", "# "+comment+" this trace\n"+trace)
}

// withSmallIDs returns up to two copies of a trace: one with the broker ids renumbered from 1, and one with the request ids
// renumbered from 1. The ids keep their order.
func (a *claimAudit) withSmallIDs(trace *cases.Trace) []*cases.Trace {
	var all []*cases.Trace
	for _, quantity := range []limits.Quantity{limits.BrokerID, limits.RequestID} {
		all = append(all, a.renumbered(trace, quantity, 1))
	}
	return a.valid(all)
}

// inflated returns copies of a trace in which one quantity is very large, but still allowed by the handout: the times, the
// broker ids or the request ids.
func (a *claimAudit) inflated(trace *cases.Trace) []*cases.Trace {
	const tenDigits = 2_000_000_000
	later := limits.Replace(a.track, trace, func(n limits.Number) int64 {
		if n.Name == string(limits.Time) {
			return n.Value + limits.Of(a.track)[limits.Time]/2
		}
		return n.Value
	})
	return a.valid([]*cases.Trace{later, a.renumbered(trace, limits.BrokerID, tenDigits), a.renumbered(trace, limits.RequestID, tenDigits)})
}

// renumbered gives consecutive values to the ids of one kind, and keeps their order. It returns nil if the trace has no such ids.
func (a *claimAudit) renumbered(trace *cases.Trace, quantity limits.Quantity, first int64) *cases.Trace {
	var ids []int64
	for _, n := range limits.Numbers(a.track, trace, quantity) {
		ids = append(ids, n.Value)
	}
	if len(ids) == 0 {
		return nil
	}
	slices.Sort(ids)
	ids = slices.Compact(ids)
	return limits.Replace(a.track, trace, func(n limits.Number) int64 {
		if n.Quantity == quantity {
			return first + int64(slices.Index(ids, n.Value))
		}
		return n.Value
	})
}

// valid returns the traces that the handout allows.
func (a *claimAudit) valid(traces []*cases.Trace) []*cases.Trace {
	return where(traces, func(trace *cases.Trace) bool {
		if trace == nil {
			return false
		}
		_, err := a.exercise.Parse("changed", trace.Input())
		return err == nil && len(limits.Exceeded(a.track, trace)) == 0
	})
}
