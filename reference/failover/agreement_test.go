package failover_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/failover"
)

// draw returns a random number in [0, n).
type draw func(n int) int

// randomCommand returns a random command that is valid in the oracle's state. Commands that make
// progress are the most likely.
func (o *oracle) randomCommand(draw draw, t, produced int) string {
	for {
		b := o.replicas[draw(len(o.replicas))]
		up, leads := o.up[b], b == o.leader
		lost := draw(3) / 2 * draw(len(o.log[b])+1)
		switch kind := draw(22); {
		case kind < 5:
			return fmt.Sprintf("t=%d PRODUCE m%d", t, produced+1)
		case kind < 12 && up && !leads:
			return fmt.Sprintf("t=%d FETCH %d", t, b)
		case kind < 14 && up:
			return fmt.Sprintf("t=%d CRASH %d lost %d", t, b, lost)
		case kind == 14 && up:
			return fmt.Sprintf("t=%d STOP %d", t, b)
		case kind < 18 && !up:
			return fmt.Sprintf("t=%d START %d", t, b)
		case kind == 18 && up && !leads:
			return fmt.Sprintf("t=%d RESTART %d lost %d", t, b, lost)
		case kind == 19:
			return fmt.Sprintf("t=%d ELECT %s", t, []string{"preferred", "unclean"}[draw(2)])
		case kind > 19:
			return fmt.Sprintf("t=%d STATUS", t)
		}
	}
}

// disagreement runs a random trace on the rules and the oracle. It describes the first divergence,
// validator error or broken invariant, or returns "" if there is none.
func disagreement(t *testing.T, draw draw, length int) string {
	t.Helper()
	brokers := 1 + draw(4)
	replicas := [][]int64{{5}, {5, 6}, {7, 5, 6}, {6, 8, 5, 7}}[brokers-1]
	minISR, elrOn := 1+draw(brokers), draw(2) == 1
	config, _, _ := read(t, header(minISR, replicas, elrOn))
	o := newOracle(minISR, replicas, elrOn)
	machine, validator, grammar := failover.Machine(), failover.NewValidator(), failover.Grammar()
	if problem := validator.Begin(config); problem != nil {
		return problem.What
	}
	typed, rules := machine.Read(config), machine.Right()
	state := machine.Begin(&typed, &rules)
	var trace []string
	produced := 0
	for i := range length {
		line := o.randomCommand(draw, i, produced)
		if strings.Contains(line, "PRODUCE") {
			produced++
		}
		trace = append(trace, line)
		c := command(t, config, strings.Fields(line))
		if problem := validator.Check(&c); problem != nil {
			return strings.Join(trace, "\n") + ": the validator says " + problem.What
		}
		validator.Take(&c)
		before := machine.Clone(&state)
		var reply reference.Reply
		machine.Step(&typed, &state, &rules, &c, &reply)
		o.printed = nil
		o.execute(line)
		if got := grammar.Lines(config, &reply); !slices.Equal(got, o.printed) {
			return fmt.Sprintf("%s\nprints %q, the oracle says %q", strings.Join(trace, "\n"), got, o.printed)
		}
		if err := machine.Invariants(&typed, &before, &state, &c); err != nil {
			return strings.Join(trace, "\n") + ": " + err.Error()
		}
	}
	return ""
}

func header(minISR int, replicas []int64, elrOn bool) string {
	word := map[bool]string{false: "off", true: "on"}[elrOn]
	return fmt.Sprintf("MIN_ISR %d\nREPLICAS %s\nELR %s\n", minISR, strings.Trim(fmt.Sprint(replicas), "[]"), word)
}

func TestTheRulesAgreeWithTheOracleAndKeepTheInvariants(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(r, "choice") }
		if difference := disagreement(t, draw, rapid.IntRange(1, 40).Draw(r, "length")); difference != "" {
			r.Fatal(difference)
		}
	})
}

func TestRandomCommandsAgreeWithTheOracle(t *testing.T) {
	const length = 50
	totalCommands := 20_000
	if tier.Large() {
		totalCommands = 1_000_000
	}
	random := rand.New(rand.NewPCG(tier.SeedFrom(20_241), 1))
	for trace := range totalCommands / length {
		if difference := disagreement(t, random.IntN, length); difference != "" {
			t.Fatalf("trace %d: %s", trace, difference)
		}
	}
}
