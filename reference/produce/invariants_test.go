package produce

import (
	"strings"
	"testing"

	"isrgrade/reference"
)

// brokenInvariant is a wrong rule and a trace on which it breaks the invariant.
type brokenInvariant struct {
	invariant string
	wrong     func(*Rules)
	command   []Command
}

func produceAll(t, id, timeout int64) Command {
	return Command{Kind: Produce, Time: t, ID: id, Acks: AcksAll, Records: 1, Timeout: timeout}
}

var (
	fetchFirstRecord = Command{Kind: Fetch, Time: 5, Follower: 1, Offset: 1}
	status           = Command{Kind: Status, Time: 20}
	shrinkToLeader   = Command{Kind: Status, Time: 501}
)

func brokenInvariants() []brokenInvariant {
	return []brokenInvariant{
		{"an answered request stops waiting", func(r *Rules) { r.StaysAfterTimeout = closeConnection }, []Command{produceAll(0, 1, 10), status}},
		{"no request stops waiting without an answer", func(r *Rules) {
			r.AtResign = func(bool) ResignOutcome { return ResignOutcome{Silent: true} }
		}, []Command{produceAll(0, 1, 900), {Kind: Resign, Time: 5}}},
		{"no request waits past its deadline", func(r *Rules) { r.Due = func(int64, int64) bool { return false } }, []Command{
			{Kind: Consume, ID: 1, Min: 1, Timeout: 0}, produceAll(0, 2, 10), {Kind: Append, Time: 20, Records: 1},
		}},
		{"a producer waits only while the HW is below what it needs", func(r *Rules) { r.Looks = func(bool) bool { return false } }, []Command{produceAll(0, 1, 900), fetchFirstRecord}},
		{"no request waits after RESIGN", func(r *Rules) {
			r.AtResign = func(bool) ResignOutcome { return ResignOutcome{Waits: true} }
		}, []Command{produceAll(0, 1, 900), {Kind: Resign, Time: 5}}},
	}
}

// Each wrong set of rules breaks its invariant on its trace; the right rules break none.
func TestWrongRulesBreakTheirInvariant(t *testing.T) {
	for _, row := range brokenInvariants() {
		wrong, right := CorrectRules(), CorrectRules()
		row.wrong(&wrong)
		if !breaks(&wrong, row.invariant, row.command) {
			t.Errorf("the wrong rules do not break: %s", row.invariant)
		}
		if breaks(&right, row.invariant, row.command) {
			t.Errorf("the right rules break: %s", row.invariant)
		}
	}
}

// breaks reports whether the rules violate the invariant with the given text after some command.
func breaks(rules *Rules, text string, commands []Command) bool {
	config := Config{LagMax: 500, MinISR: 1, Replicas: []int64{5, 6}}
	state := rules.Begin(&config)
	for _, command := range commands {
		before := state.Clone()
		var reply reference.Reply
		rules.Step(&config, &state, command, &reply)
		taken := transition{&config, &before, &state, command, &reply}
		for _, invariant := range invariants {
			if invariant.text == text && !invariant.holds(taken) {
				return true
			}
		}
	}
	return false
}

// The explanation of a command must include the numbers that decide its outcome.
func TestExplainGivesTheNumbersThatDecide(t *testing.T) {
	config, rules := Config{LagMax: 500, MinISR: 2, Replicas: []int64{5, 6}}, CorrectRules()
	for _, row := range []struct {
		reason    string
		past      []Command
		next      Command
		wantParts []string
	}{
		{"it waits", nil, produceAll(10, 1, 90), []string{"leader LEO = 1", "acks all: PRODUCE 1 (1 record from offset 0) waits for HW 1, until t=100"}},
		{"time is up, and the records stay", []Command{produceAll(0, 1, 10)}, status, []string{"PRODUCE 1 times out at t=10"}},
		{"the HW is reached", []Command{produceAll(0, 1, 90)}, fetchFirstRecord, []string{"PRODUCE 1 needs HW 1, the HW is 1, 2 in sync >= MIN_ISR 2: it gets NONE"}},
		{"the ISR is counted again", []Command{produceAll(0, 1, 900)}, shrinkToLeader, []string{"but 1 in sync < MIN_ISR 2"}},
		{"refused", []Command{shrinkToLeader}, produceAll(510, 1, 900), []string{"acks all and 1 in sync < MIN_ISR 2: refused"}},
		{"acks 0", nil, Command{Kind: Produce, ID: 1, Records: 1}, []string{"acks 0: no answer"}},
		{"a consumer waits", nil, Command{Kind: Consume, ID: 1, Min: 1, Timeout: 50}, []string{"CONSUME 1 sees 0 records (offset 0, HW 0) < min 1: it waits until t=50"}},
		{"the leader resigns", []Command{produceAll(0, 1, 900)}, Command{Kind: Resign, Time: 9}, []string{"it rejects 1 waiting request and all new ones"}},
		{"a resigned leader refuses", []Command{{Kind: Resign}}, produceAll(10, 1, 90), []string{"no longer the leader"}},
	} {
		state := rules.Begin(&config)
		for _, command := range row.past {
			var reply reference.Reply
			rules.Step(&config, &state, command, &reply)
		}
		got := strings.Join(reference.LinesOf(notes(&config, &state, row.next)), "\n")
		for _, part := range row.wantParts {
			if !strings.Contains(got, part) {
				t.Errorf("%s: the reasons are\n%s\nwhich do not say %q", row.reason, got, part)
			}
		}
	}
}
