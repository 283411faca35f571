package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// group selects the replicas from whose LEOs the high watermark (HW) is computed.
type group uint8

const (
	members group = iota
	allReplicas
	allFollowers
	membersButLeader
	outsiders
	membersWithData
)

func (g group) has(i int, r *isr.Replica) bool {
	switch g {
	case allReplicas:
		return true
	case allFollowers:
		return i != isr.Leader
	case membersButLeader:
		return i != isr.Leader && r.InISR
	case outsiders:
		return i == isr.Leader || !r.InISR
	case membersWithData:
		return r.InISR && r.LEO > 0
	}
	return r.InISR
}

func (g group) String() string {
	return [...]string{
		"the members of the ISR", "all replicas", "all followers", "the followers in the ISR",
		"the leader and the followers outside the ISR", "the members of the ISR whose LEO is not 0",
	}[g]
}

// watermark describes how a program computes the value to which it raises the HW. It takes the
// smallest or the largest value of a variable over a group of replicas. For the leader, that
// variable is always its LEO.
type watermark struct {
	over    group
	largest bool
	of      term
	// last is set to use the value of the last replica in the group. This models a loop that
	// assigns each value without comparing it.
	last bool
}

func lessonWatermark() watermark { return watermark{of: term{followerLEO, 0}} }

func (c *code) highWatermark(_ *isr.Config, s *isr.State, _ int64) int64 {
	w, result, found := c.watermark, s.LeaderLEO(), false
	for i := range s.Replicas {
		r := &s.Replicas[i]
		if !w.over.has(i, r) {
			continue
		}
		value := r.LEO
		if i != isr.Leader {
			value = *stored(w.of.variable, s, r)
		}
		if !found || w.last || value > result == w.largest {
			result, found = value, true
		}
	}
	return result + w.of.plus
}

type watermarkEdit struct{ to watermark }

func (watermarkEdit) field() string { return "HighWatermark" }

func (e watermarkEdit) apply(r *isr.Rules) {
	c := codeOf(r)
	c.watermark, r.HighWatermark = e.to, c.highWatermark
}

const shouldRaise = "It should raise the HW to the smallest LEO among the members of the ISR, the leader included."

func (e watermarkEdit) describe() reference.Edit {
	which, what, prior := "smallest", "LEO", plausible
	switch {
	case e.to.largest:
		which = "largest"
	case e.to.last:
		which = "last"
	}
	if e.to.of.variable != followerLEO {
		what, prior = e.to.of.variable.String(), possible
	}
	does := fmt.Sprintf("it raised the HW to the %s %s among %s", which, what, e.to.over)
	if e.to.of.plus != 0 {
		does, prior = fmt.Sprintf("%s, %+d", does, e.to.of.plus), possible
	}
	return reference.Edit{Rule: ruleWatermark, Does: does, Should: shouldRaise, Prior: prior}
}

// advanceEdit changes how the old HW is combined with the newly computed value. The correct rule
// takes the larger of the two.
type advanceEdit struct{ mode mode }

func (advanceEdit) field() string { return "Advance" }

func (e advanceEdit) apply(r *isr.Rules) {
	r.Advance = func(hw, candidate int64) int64 {
		return [...]int64{skip: hw, add: hw + candidate, lower: min(hw, candidate)}[e.mode]
	}
}

func (e advanceEdit) describe() reference.Edit {
	does := [...]string{skip: "it never raised the HW", add: "it added the smallest LEO to the HW", lower: "it took the minimum of the HW and the smallest LEO"}
	return reference.Edit{Rule: ruleWatermark, Does: does[e.mode], Should: shouldRaise, Prior: possible, Effect: e.mode == skip, MayBeCopy: e.mode == skip}
}

func watermarkEdits() []edit {
	all := []edit{advanceEdit{skip}, advanceEdit{add}, advanceEdit{lower}}
	leo := term{followerLEO, 0}
	for over := members; over <= membersWithData; over++ {
		if all = append(all, watermarkEdit{watermark{over: over, largest: true, of: leo}}); over != members {
			all = append(all, watermarkEdit{watermark{over: over, of: leo}})
		}
	}
	for _, of := range []term{{followerLEO, -1}, {followerLEO, 1}, {fetchLeaderLEO, 0}, {caughtUpTime, 0}, {fetchTime, 0}} {
		all = append(all, watermarkEdit{watermark{of: of}})
	}
	plusOne := written{
		"ReportedHW", reference.Edit{Rule: ruleWatermark, Does: "it printed the HW plus 1", Should: "It should print the HW itself.", Prior: possible},
		func(r *isr.Rules) { r.ReportedHW = func(hw int64) int64 { return hw + 1 } },
	}
	return append(all, watermarkEdit{watermark{of: leo, last: true}}, plusOne)
}
