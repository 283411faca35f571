package edits

import (
	"fmt"

	"isrgrade/reference/isr"
)

// This file defines and evaluates the operands of the rules' comparisons and assignments.

// variable is a number that the rules can refer to.
type variable uint8

const (
	zero variable = iota
	now
	fetchOffset
	recordCount
	leaderLEO
	highWatermark
	followerLEO
	lastCaughtUpTime
	lastFetchTime
	lastFetchLeaderLEO
	lagMax
	minISR
	isrSize
	replicaCount
)

// String returns the variable's name in the text that describes a changed rule to a student.
func (v variable) String() string {
	return [...]string{
		zero:               "0",
		now:                "the current time",
		fetchOffset:        "the fetch offset",
		recordCount:        "the number of records",
		leaderLEO:          "the leader's LEO",
		highWatermark:      "the HW",
		followerLEO:        "the follower's LEO",
		lastCaughtUpTime:   "lastCaughtUpTime",
		lastFetchTime:      "lastFetchTime",
		lastFetchLeaderLEO: "lastFetchLeaderLEO",
		lagMax:             "LAG_MAX",
		minISR:             "MIN_ISR",
		isrSize:            "the size of the ISR",
		replicaCount:       "the number of replicas",
	}[v]
}

// isTime reports whether the variable is measured in milliseconds.
func (v variable) isTime() bool {
	return v == now || v == lastCaughtUpTime || v == lastFetchTime || v == lagMax
}

// address returns where v is stored, in the leader's state or in the follower's. v must be one of
// the variables that the rules can assign to.
func (v variable) address(s *isr.State, follower *isr.Replica) *int64 {
	switch v {
	case leaderLEO:
		return &s.Replicas[isr.Leader].LEO
	case highWatermark:
		return &s.HW
	case followerLEO:
		return &follower.LEO
	case lastCaughtUpTime:
		return &follower.LastCaughtUpTime
	case lastFetchTime:
		return &follower.LastFetchTime
	default:
		return &follower.LastFetchLeaderLEO
	}
}

// term is a variable plus a constant.
type term struct {
	variable variable
	plus     int64
}

func termOf(v variable) term { return term{variable: v} }

func constant(n int64) term { return term{variable: zero, plus: n} }

func (t term) String() string {
	switch {
	case t.variable == zero:
		return fmt.Sprint(t.plus)
	case t.plus == 0:
		return t.variable.String()
	case t.plus < 0:
		return fmt.Sprintf("%s minus %d", t.variable, -t.plus)
	}
	return fmt.Sprintf("%s plus %d", t.variable, t.plus)
}

// scope holds the values that variables refer to while a comparison or an assignment is evaluated. A rule sets only the
// fields for which it has a value; for example, only the rule for APPEND sets recordCount.
type scope struct {
	config   *isr.Config
	state    *isr.State
	follower *isr.Replica

	now, fetchOffset, recordCount, isrSize int64
}

func (s *scope) eval(t term) int64 { return s.lookup(t.variable) + t.plus }

func (s *scope) lookup(v variable) int64 {
	switch v {
	case zero:
		return 0
	case now:
		return s.now
	case fetchOffset:
		return s.fetchOffset
	case recordCount:
		return s.recordCount
	case isrSize:
		return s.isrSize
	case lagMax:
		return s.config.LagMax
	case minISR:
		return int64(s.config.MinISR)
	case replicaCount:
		return int64(len(s.config.Replicas))
	}
	return *v.address(s.state, s.follower)
}
