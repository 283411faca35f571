package failover

import (
	"slices"
	"testing"

	"isrgrade/reference"
)

// wrongRule is a set of rules with one of them broken, and a trace on which that
// breaks an invariant.
type wrongRule struct {
	invariant string
	rule      func(*Rules)
	config    Config
	commands  []Command
}

var (
	twoBrokers        = Config{MinISR: 1, Replicas: []int64{5, 6}}
	threeBrokers      = Config{MinISR: 1, Replicas: []int64{5, 6, 7}}
	twoBrokersMinISR2 = Config{MinISR: 2, Replicas: []int64{5, 6}}
	twoBrokersWithELR = Config{MinISR: 2, Replicas: []int64{5, 6}, ELR: true}
)

// Command constructors. Brokers are given by index.
func produceCmd(record Record) Command    { return Command{Kind: Produce, Record: record} }
func fetchCmd(broker int) Command         { return Command{Kind: Fetch, Broker: broker} }
func crashCmd(broker int) Command         { return Command{Kind: Crash, Broker: broker} }
func lossyCrashCmd(broker, n int) Command { return Command{Kind: Crash, Broker: broker, Lost: n} }
func startCmd(broker int) Command         { return Command{Kind: Start, Broker: broker} }
func restartCmd(broker int) Command       { return Command{Kind: Restart, Broker: broker} }

func wrongElections() []wrongRule {
	return []wrongRule{
		{
			PromiseOfAcks,
			func(r *Rules) { r.MemberToLead = func(_ *Config, s *State) int { return s.First((*Broker).IsUp) } },
			twoBrokers,
			// 5 is alone when it answers for m1; 6 is up and has nothing.
			[]Command{crashCmd(1), produceCmd(0), startCmd(1), crashCmd(0)},
		},
		{
			"the leader is up and in the ISR",
			func(r *Rules) { r.PreferredMayLead = (*Broker).IsUp },
			twoBrokers,
			[]Command{crashCmd(0), startCmd(0), {Kind: ElectPreferred}},
		},
		{
			"the epoch never goes back, and increases with each change of leader",
			func(r *Rules) { r.NextEpoch = func(epoch int, _ Change) int { return epoch } },
			twoBrokers,
			[]Command{crashCmd(0)},
		},
	}
}

func wrongMembers() []wrongRule {
	return []wrongRule{
		{
			"no broker is in both the ISR and the ELR",
			func(r *Rules) { r.StaysEligibleAsLeader = func() bool { return true } },
			twoBrokersWithELR,
			[]Command{crashCmd(0), {Kind: Stop, Broker: 1}, startCmd(1)},
		},
		{
			"with ELR off the ISR is never empty, and the ELR is always empty",
			func(r *Rules) { r.LeavesISR = func(*Config, *State) bool { return true } },
			twoBrokers,
			[]Command{crashCmd(0), crashCmd(1)},
		},
		{
			"with at least MIN_ISR members in the ISR, the ELR is empty",
			func(r *Rules) {
				r.StaysEligible = func(_ *Config, m Membership) bool { return m.WasMember && !m.IsMember }
			},
			Config{MinISR: 1, Replicas: []int64{5, 6}, ELR: true},
			[]Command{crashCmd(1)},
		},
	}
}

func wrongWatermarks() []wrongRule {
	return []wrongRule{
		{
			"no broker's HW is above its LEO",
			func(r *Rules) { r.HWAfterCut = func(hw, _ int) int { return hw } },
			twoBrokers,
			[]Command{crashCmd(1), produceCmd(0), lossyCrashCmd(0, 1)},
		},
		{
			"the leader's HW never goes back while it leads",
			func(r *Rules) {
				r.HWOnStart = func(int) int { return 0 }
				r.Steps.Produce = []Action{AppendRecord, RaiseHW, ReadHW}
			},
			twoBrokers,
			[]Command{produceCmd(0), fetchCmd(1), fetchCmd(1), produceCmd(1)},
		},
		{
			"below MIN_ISR no request is answered with NONE",
			func(r *Rules) {
				r.AcceptsWrites = func(*Config, int) bool { return true }
				r.MovesHW = r.AcceptsWrites
			},
			twoBrokersMinISR2,
			[]Command{crashCmd(1), produceCmd(0)},
		},
		{
			"what is acknowledged stays so, and what is lost was acknowledged and stays lost",
			func(r *Rules) { r.LostTo = func(*State, *Broker) []Record { return []Record{0} } },
			twoBrokers,
			[]Command{produceCmd(0), lossyCrashCmd(0, 1)},
		},
	}
}

func wrongLogs() []wrongRule {
	return []wrongRule{
		{
			"two logs with the same epoch and record at an offset agree below it",
			func(r *Rules) {
				r.Steps.Fetch = slices.DeleteFunc(r.Steps.Fetch, func(a Action) bool { return a == CompareLogs })
			},
			twoBrokers,
			// 5 keeps m1 where 6 has m2, and copies m3 after it.
			[]Command{produceCmd(0), crashCmd(0), produceCmd(1), produceCmd(2), startCmd(0), fetchCmd(0)},
		},
		{
			"a follower that keeps fetching ends with the leader's log and HW, in the ISR",
			func(r *Rules) { r.CopiedEpoch = func(_ Entry, current int) int32 { return int32(current) } },
			threeBrokers,
			[]Command{produceCmd(0), fetchCmd(1), crashCmd(0), fetchCmd(2)},
		},
	}
}

// Each invariant must be broken by some wrong rule, which shows that it is not vacuous.
func TestEachInvariantIsBrokenBySomeWrongRule(t *testing.T) {
	broken := slices.Concat(wrongElections(), wrongMembers(), wrongWatermarks(), wrongLogs())
	for _, invariant := range invariants {
		i := slices.IndexFunc(broken, func(wrong wrongRule) bool { return wrong.invariant == invariant.text })
		if i < 0 {
			t.Errorf("no wrong rule for: %s", invariant.text)
			continue
		}
		rules, right := CorrectRules(), CorrectRules()
		broken[i].rule(&rules)
		if !breaks(&rules, invariant, broken[i]) {
			t.Errorf("the wrong rule does not break: %s", invariant.text)
		}
		if breaks(&right, invariant, broken[i]) {
			t.Errorf("the right rules break: %s", invariant.text)
		}
	}
}

// breaks reports whether rules break the invariant on the trace and CheckInvariants returns an
// error, possibly for an earlier invariant.
func breaks(rules *Rules, invariant invariant, wrong wrongRule) bool {
	state := Begin(&wrong.config)
	for _, command := range wrong.commands {
		before := state.Clone()
		rules.Step(&wrong.config, &state, command, &reference.Reply{})
		if !invariant.holds(&wrong.config, &before, &state) {
			return CheckInvariants(&wrong.config, &before, &state, command) != nil
		}
	}
	return false
}

// Losing an acknowledged record is excused only after a broker lost records or after an unclean
// election.
func TestALossIsExcusedByALostRecordOrAnUncleanElection(t *testing.T) {
	aloneWithM1 := []Command{crashCmd(1), produceCmd(0), startCmd(1)}
	for _, test := range []struct {
		reason   string
		commands []Command
		lost     bool
		excused  bool
	}{
		{"the last member is waited for", []Command{crashCmd(0), fetchCmd(1), startCmd(0)}, false, false},
		{"it comes back without its record", []Command{lossyCrashCmd(0, 1), startCmd(0)}, true, true},
		{"an operator does not wait for it", []Command{crashCmd(0), {Kind: ElectUnclean}}, true, true},
		{"a quick restart that loses nothing", []Command{restartCmd(1), crashCmd(0), startCmd(0)}, false, false},
	} {
		rules, state := CorrectRules(), Begin(&twoBrokers)
		for _, command := range slices.Concat(aloneWithM1, test.commands) {
			rules.Step(&twoBrokers, &state, command, &reference.Reply{})
		}
		if lost := len(state.Lost) > 0; lost != test.lost || state.LossExcused != test.excused {
			t.Errorf("%s: lost %v, excused %v; want %v, %v", test.reason, lost, state.LossExcused, test.lost, test.excused)
		}
	}
}
