package isr_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
)

// snapshot is the oracle's state after one command. Its slices are indexed by replica.
type snapshot struct {
	leo, caughtUp []int64
	inISR         []bool
	hw            int64
}

// oracle computes the state after each command from the whole history instead of updating it
// incrementally. It keeps no lastFetchTime and no lastFetchLeaderLEO, and shares no code with the
// rules. It takes quadratic time.
func oracle(c *isr.Config, history []isr.Command) []snapshot {
	snapshots := make([]snapshot, 0, len(history)+1)
	snapshots = append(snapshots, initialSnapshot(len(c.Replicas)))
	for i := range history {
		snapshots = append(snapshots, after(c, history[:i+1], snapshots[i]))
	}
	return snapshots[1:]
}

func initialSnapshot(replicas int) snapshot {
	m := snapshot{leo: make([]int64, replicas), caughtUp: make([]int64, replicas), inISR: make([]bool, replicas)}
	for i := range m.inISR {
		m.inISR[i] = true
	}
	return m
}

// after returns the state after the last command of past. From the previous state it uses only the
// ISR and the HW.
func after(c *isr.Config, past []isr.Command, before snapshot) snapshot {
	m := initialSnapshot(len(c.Replicas))
	m.hw = before.hw
	m.leo[0] = recordsAppended(past)
	last := past[len(past)-1]
	for f := 1; f < len(c.Replicas); f++ {
		m.leo[f], m.caughtUp[f] = latestOffset(past, f), latestCaughtUp(past, f)
		joins := last.Kind == isr.Fetch && last.Follower == f && m.leo[f] >= before.hw
		late := last.Kind == isr.Status && last.Time-m.caughtUp[f] > c.LagMax
		m.inISR[f] = (before.inISR[f] || joins) && !late
	}
	if all := heldByAll(m); all > m.hw {
		m.hw = all
	}
	return m
}

func recordsAppended(past []isr.Command) (records int64) {
	for _, command := range past {
		if command.Kind == isr.Append {
			records += command.Records
		}
	}
	return records
}

func latestOffset(past []isr.Command, follower int) int64 {
	for _, p := range slices.Backward(past) {
		if p.Kind == isr.Fetch && p.Follower == follower {
			return p.Offset
		}
	}
	return 0
}

// latestCaughtUp returns the latest time at which some fetch proves that the follower had every
// record: the time of that fetch if it asks for the end of the log, or of the previous fetch if it
// asks for all that the leader had then. The start counts as a fetch at time 0 with an empty log.
func latestCaughtUp(past []isr.Command, follower int) int64 {
	var leo, previousLEO, previousTime, latest int64
	for _, command := range past {
		if command.Kind == isr.Append {
			leo += command.Records
		}
		if command.Kind != isr.Fetch || command.Follower != follower {
			continue
		}
		if command.Offset >= previousLEO && previousTime > latest {
			latest = previousTime
		}
		if command.Offset >= leo && command.Time > latest {
			latest = command.Time
		}
		previousLEO, previousTime = leo, command.Time
	}
	return latest
}

// heldByAll returns the smallest LEO in the ISR.
func heldByAll(m snapshot) int64 {
	records := m.leo[0]
	for f := range m.leo {
		if m.inISR[f] && m.leo[f] < records {
			records = m.leo[f]
		}
	}
	return records
}

// line formats the reply independently of the reference.
func (m snapshot) line(c *isr.Config, t int64) string {
	var ids []string
	for i, in := range m.inISR {
		if in {
			ids = append(ids, strconv.FormatInt(c.Replicas[i], 10))
		}
	}
	writes := "OK"
	if len(ids) < c.MinISR {
		writes = "NOT_ENOUGH_REPLICAS"
	}
	return fmt.Sprintf("t=%d LEO=%d HW=%d ISR=%s WRITES=%s", t, m.leo[0], m.hw, strings.Join(ids, ","), writes)
}

// draw returns a random number in [0, n).
type draw func(n int) int

// randomTrace returns a valid trace that favours the rules' boundary values: times around LAG_MAX,
// offsets around the leader's LEO (now and at the previous fetch), and offsets that go back.
func randomTrace(draw draw, length int) (isr.Config, []isr.Command) {
	followers := draw(4)
	config := isr.Config{LagMax: int64(draw(6)), MinISR: 1 + draw(followers+1)}
	for i := range followers + 1 {
		config.Replicas = append(config.Replicas, int64(5+i))
	}
	commands := make([]isr.Command, 0, length)
	var now, leo int64
	leoAtFetch := make([]int64, followers+1)
	for range length {
		now += int64(draw(3) * draw(3))
		command := isr.Command{Kind: isr.Status, Time: now}
		switch kind := draw(8); {
		case kind < 2:
			command.Kind, command.Records = isr.Append, int64(1+draw(3))
			leo += command.Records
		case kind < 6 && followers > 0:
			command.Kind, command.Follower = isr.Fetch, 1+draw(followers)
			command.Offset = nearby(draw, leo, leoAtFetch[command.Follower])
			leoAtFetch[command.Follower] = leo
		}
		commands = append(commands, command)
	}
	return config, commands
}

func nearby(draw draw, leo, leoAtPreviousFetch int64) int64 {
	switch draw(6) {
	case 0, 1:
		return leo
	case 2, 3:
		return leoAtPreviousFetch
	case 4:
		return max(0, min(leo, leoAtPreviousFetch-1+int64(draw(3))))
	default:
		return int64(draw(int(leo) + 1))
	}
}

// disagreement runs the lesson's rules and the oracle. It describes the first divergence or broken
// invariant, or returns "" if there is none.
func disagreement(c *isr.Config, commands []isr.Command) string {
	rules := isr.CorrectRules()
	state := rules.Begin(c)
	var reply isr.Reply
	for i, want := range oracle(c, commands) {
		before := state.Clone()
		replied := rules.Step(c, &state, commands[i], &reply)
		if difference := describeDifference(&state, want); difference != "" {
			return fmt.Sprintf("command %d, %s: %s", i+1, commands[i].Text(c), difference)
		}
		if line := want.line(c, commands[i].Time); replied && reply.String() != line {
			return fmt.Sprintf("command %d: replied %s, the oracle %s", i+1, reply.String(), line)
		}
		if err := isr.CheckInvariants(c, &before, &state, commands[i]); err != nil {
			return err.Error()
		}
	}
	return ""
}

func describeDifference(state *isr.State, want snapshot) string {
	if state.HW != want.hw {
		return fmt.Sprintf("HW %d, the oracle says %d", state.HW, want.hw)
	}
	for i, r := range state.Replicas {
		if r.LEO != want.leo[i] || r.InISR != want.inISR[i] || i != isr.Leader && r.LastCaughtUpTime != want.caughtUp[i] {
			return fmt.Sprintf("replica %d is %+v, the oracle says LEO %d, caught up at %d, in sync %v",
				i, r, want.leo[i], want.caughtUp[i], want.inISR[i])
		}
	}
	return ""
}

func TestTheLessonAgreesWithTheOracleAndKeepsTheInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "choice") }
		config, commands := randomTrace(draw, rapid.IntRange(1, 60).Draw(t, "length"))
		if difference := disagreement(&config, commands); difference != "" {
			t.Fatalf("LAG_MAX %d, replicas %v: %s", config.LagMax, config.Replicas, difference)
		}
	})
}

// The oracle is quadratic, so the million commands come in short traces.
func TestRandomCommandsAgreeWithTheOracle(t *testing.T) {
	const length = 40
	totalCommands := 20_000
	if tier.Large() {
		totalCommands = 1_000_000
	}
	random := rand.New(rand.NewPCG(tier.SeedFrom(20240), 1))
	for trace := range totalCommands / length {
		config, commands := randomTrace(random.IntN, length)
		if difference := disagreement(&config, commands); difference != "" {
			t.Fatalf("trace %d, LAG_MAX %d, replicas %v: %s", trace, config.LagMax, config.Replicas, difference)
		}
	}
}
