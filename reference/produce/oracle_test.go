package produce_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/produce"
)

// oracle computes replies from the whole history: the outcome of a request is derived from
// everything that happened since it arrived. It has no deadline queue and no waiting lists, and
// shares no code with the rules.
type oracle struct {
	config   *produce.Config
	history  []snapshot         // after each command
	fetches  map[int64][]fetch  // by broker id
	inSync   map[int64]struct{} // broker ids
	requests []*request         // all that need an answer, in order of arrival
}

// snapshot is the state after a command.
type snapshot struct {
	time, leo, hw int64
	members       int
	resigned      bool
}

type fetch struct{ time, offset, leo int64 }

// request is a PRODUCE or CONSUME that may get its answer later.
type request struct {
	command   produce.Command
	arrivedAt int   // index of its command
	base      int64 // PRODUCE
	answered  bool
}

// outputLine is a line with its sort keys within the output of one command.
type outputLine struct {
	phase int // 0: timeouts; 1: the command's own answer; 2: consumers; 3: producers; 4: STATUS
	time  int64
	turn  int // order of arrival
	line  string
}

func newOracle(c *produce.Config) *oracle {
	o := &oracle{config: c, fetches: map[int64][]fetch{}, inSync: map[int64]struct{}{}}
	for _, id := range c.Replicas {
		o.inSync[id] = struct{}{}
	}
	return o
}

func (o *oracle) now() snapshot {
	if len(o.history) == 0 {
		return snapshot{members: len(o.inSync)}
	}
	return o.history[len(o.history)-1]
}

// execute runs a command and returns its lines in order.
func (o *oracle) execute(command produce.Command) []string {
	before := o.now()
	refusal := o.rejection(command, before)
	o.history = append(o.history, o.after(command, before, refusal != ""))
	output := o.answers()
	if refusal != "" {
		output = append(output, outputLine{phase: 1, line: refusal})
	}
	if command.Kind == produce.Status {
		output = append(output, outputLine{phase: 4, line: o.statusLine(command.Time)})
	}
	slices.SortStableFunc(output, func(a, b outputLine) int {
		return cmp.Or(cmp.Compare(a.phase, b.phase), cmp.Compare(a.time, b.time), cmp.Compare(a.turn, b.turn))
	})
	var lines []string
	for _, item := range output {
		lines = append(lines, item.line)
	}
	return lines
}

// rejection returns the reply to a request that is rejected at once. It returns "" for any other
// command, and records a request that needs an answer.
func (o *oracle) rejection(command produce.Command, before snapshot) string {
	t, id := command.Time, command.ID
	switch {
	case command.Kind == produce.Consume && before.resigned:
		return fmt.Sprintf("t=%d CONSUME=%d ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=%d RECORDS=0", t, id, command.Offset)
	case command.Kind == produce.Consume:
		o.requests = append(o.requests, &request{command: command, arrivedAt: len(o.history)})
	case command.Kind != produce.Produce:
	case before.resigned && command.Acks == produce.AcksNone:
		return fmt.Sprintf("t=%d CLOSED=%d", t, id)
	case before.resigned:
		return fmt.Sprintf("t=%d PRODUCE=%d ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=-1", t, id)
	case command.Acks == produce.AcksAll && before.members < o.config.MinISR:
		return fmt.Sprintf("t=%d PRODUCE=%d ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1", t, id)
	case command.Acks != produce.AcksNone:
		o.requests = append(o.requests, &request{command: command, arrivedAt: len(o.history), base: before.leo})
	}
	return ""
}

// after returns the state after the command.
func (o *oracle) after(command produce.Command, before snapshot, rejected bool) snapshot {
	next := before
	next.time = command.Time
	if command.Kind == produce.Resign {
		next.resigned = true
	}
	if next.resigned {
		return next
	}
	grows := command.Kind == produce.Append || command.Kind == produce.Produce && !rejected
	if grows {
		next.leo += command.Records
	}
	if command.Kind == produce.Fetch {
		id := o.config.Replicas[command.Follower]
		o.fetches[id] = append(o.fetches[id], fetch{command.Time, command.Offset, before.leo})
		if command.Offset >= before.hw {
			o.inSync[id] = struct{}{}
		}
	}
	if command.Kind == produce.Status {
		for _, id := range o.config.Replicas[1:] {
			if command.Time-o.caughtUp(id) > o.config.LagMax {
				delete(o.inSync, id)
			}
		}
	}
	next.members = len(o.inSync)
	if command.Kind != produce.Consume {
		next.hw = max(before.hw, o.heldByAll(next.leo))
	}
	return next
}

// caughtUp returns the latest time at which some fetch proves that the broker had every record.
func (o *oracle) caughtUp(id int64) (latest int64) {
	previous := fetch{}
	for _, item := range o.fetches[id] {
		if item.offset >= previous.leo {
			latest = max(latest, previous.time)
		}
		if item.offset >= item.leo {
			latest = max(latest, item.time)
		}
		previous = item
	}
	return latest
}

func (o *oracle) heldByAll(leo int64) int64 {
	held := []int64{leo}
	for id := range o.inSync {
		if all := o.fetches[id]; id != o.config.Replicas[0] && len(all) > 0 {
			held = append(held, all[len(all)-1].offset)
		} else if id != o.config.Replicas[0] {
			held = append(held, 0)
		}
	}
	return slices.Min(held)
}

func (o *oracle) statusLine(t int64) string {
	now := o.now()
	if now.resigned {
		return fmt.Sprintf("t=%d LEO=%d HW=%d ISR=- WRITES=NOT_LEADER_OR_FOLLOWER", t, now.leo, now.hw)
	}
	var ids []string
	for _, id := range o.config.Replicas {
		if _, in := o.inSync[id]; in {
			ids = append(ids, fmt.Sprint(id))
		}
	}
	writes := "OK"
	if len(ids) < o.config.MinISR {
		writes = "NOT_ENOUGH_REPLICAS"
	}
	return fmt.Sprintf("t=%d LEO=%d HW=%d ISR=%s WRITES=%s", t, now.leo, now.hw, strings.Join(ids, ","), writes)
}

// answers returns the lines of all requests that are answered at the last command.
func (o *oracle) answers() []outputLine {
	var lines []outputLine
	for turn, r := range o.requests {
		if r.answered {
			continue
		}
		answerFor := o.answerProducer
		if r.command.Kind == produce.Consume {
			answerFor = o.answerConsumer
		}
		if line, known := answerFor(r, len(o.history)-1); known {
			r.answered, line.turn = true, turn
			lines = append(lines, line)
		}
	}
	return lines
}

// answerProducer returns a producer's answer at command k, and reports whether there is one.
func (o *oracle) answerProducer(r *request, k int) (outputLine, bool) {
	command, now := r.command, o.history[k]
	answer := func(phase int, t int64, err string) (outputLine, bool) {
		return outputLine{phase: phase, time: t, line: fmt.Sprintf("t=%d PRODUCE=%d ERROR=%s OFFSET=%d", t, command.ID, err, r.base)}, true
	}
	deadline := command.Time + command.Timeout
	safe := now.hw >= r.base+command.Records
	switch {
	case k == r.arrivedAt && (command.Acks == produce.AcksOne || safe):
		return answer(1, now.time, "NONE")
	case k == r.arrivedAt && command.Timeout == 0:
		return answer(1, now.time, "REQUEST_TIMED_OUT")
	case k == r.arrivedAt:
		return outputLine{}, false
	case now.time >= deadline:
		return answer(0, deadline, "REQUEST_TIMED_OUT")
	case now.resigned:
		return answer(3, now.time, "NOT_LEADER_OR_FOLLOWER")
	case safe && now.members < o.config.MinISR:
		return answer(3, now.time, "NOT_ENOUGH_REPLICAS_AFTER_APPEND")
	case safe:
		return answer(3, now.time, "NONE")
	}
	return outputLine{}, false
}

// answerConsumer returns a consumer's answer at command k, and reports whether there is one.
func (o *oracle) answerConsumer(r *request, k int) (outputLine, bool) {
	command, now := r.command, o.history[k]
	answer := func(phase int, t int64, err string, records int64) (outputLine, bool) {
		return outputLine{phase: phase, time: t, line: fmt.Sprintf("t=%d CONSUME=%d ERROR=%s OFFSET=%d RECORDS=%d", t, command.ID, err, command.Offset, records)}, true
	}
	deadline := command.Time + command.Timeout
	enough := now.hw-command.Offset >= command.Min
	switch {
	case k == r.arrivedAt && (enough || command.Timeout == 0):
		return answer(1, now.time, "NONE", now.hw-command.Offset)
	case k == r.arrivedAt:
		return outputLine{}, false
	case now.time >= deadline:
		return answer(0, deadline, "NONE", o.history[k-1].hw-command.Offset)
	case now.resigned:
		return answer(2, now.time, "NOT_LEADER_OR_FOLLOWER", 0)
	case enough:
		return answer(2, now.time, "NONE", now.hw-command.Offset)
	}
	return outputLine{}, false
}

// draw returns a random number in [0, n).
type draw func(n int) int

// writer generates a valid trace that favours the rules' boundary values. It uses the oracle's
// state to choose valid commands.
type writer struct {
	draw     draw
	oracle   *oracle
	now      int64
	leoAt    []int64 // by replica: the leader's LEO at its latest fetch
	ids      int64
	noResign bool
}

func newWriter(draw draw) *writer {
	followers := draw(4)
	config := &produce.Config{LagMax: int64(draw(6)), MinISR: 1 + draw(followers+1)}
	for i := range followers + 1 {
		config.Replicas = append(config.Replicas, int64(5+i))
	}
	return &writer{draw: draw, oracle: newOracle(config), leoAt: make([]int64, followers+1), noResign: draw(3) > 0}
}

func (w *writer) next() produce.Command {
	w.now += int64(w.draw(3) * w.draw(3))
	now, followers := w.oracle.now(), len(w.leoAt)-1
	command := produce.Command{Kind: produce.Status, Time: w.now}
	switch kind := w.draw(12); {
	case kind == 0 && !now.resigned:
		command.Kind, command.Records = produce.Append, int64(1+w.draw(3))
	case kind < 4:
		w.request(&command, produce.Produce)
		command.Acks, command.Records = produce.Acks(min(2, w.draw(5))), int64(1+w.draw(3))
	case kind < 6:
		w.request(&command, produce.Consume)
		command.Offset = max(0, now.hw-int64(w.draw(3)))
		command.Min = int64(w.draw(4))
	case kind < 10 && followers > 0:
		command.Kind, command.Follower = produce.Fetch, 1+w.draw(followers)
		command.Offset = w.nearby(now.leo, w.leoAt[command.Follower])
		w.leoAt[command.Follower] = now.leo
	case kind == 10 && !w.noResign && !now.resigned && w.draw(4) == 0:
		command.Kind = produce.Resign
	}
	return command
}

// request sets the command's kind, a random timeout and a new id. The ids are not monotonic.
func (w *writer) request(command *produce.Command, kind produce.Kind) {
	w.ids++
	command.Kind, command.ID = kind, w.ids^1
	command.Timeout = []int64{0, 1, 2, 3, 5, 9, 1000}[w.draw(7)]
}

func (w *writer) nearby(leo, before int64) int64 {
	switch w.draw(6) {
	case 0, 1, 2:
		return leo
	case 3:
		return before
	case 4:
		return max(0, min(leo, before-1+int64(w.draw(3))))
	default:
		return int64(w.draw(int(leo) + 1))
	}
}

// disagreement runs a random trace on the correct rules and the oracle. It describes the first
// divergence or broken invariant, or returns "" if there is none.
func disagreement(draw draw, length int) string {
	w, rules := newWriter(draw), produce.CorrectRules()
	trace := testTrace{config: *w.oracle.config}
	state, config := rules.Begin(&trace.config), uniform(&trace.config)
	var validator produce.Validator
	validator.Begin(config)
	var reply reference.Reply
	for range length {
		command := w.next()
		trace.commands = append(trace.commands, command)
		generic := command.ToGeneric()
		if problem := validator.Check(&generic); problem != nil {
			return fmt.Sprintf("%s\nnot valid: %s; %s", trace, problem.What, problem.Want)
		}
		validator.Take(&generic)
		before := state.Clone()
		reply.Reset()
		rules.Step(&trace.config, &state, command, &reply)
		got, want := grammar.Lines(config, &reply), w.oracle.execute(command)
		if !slices.Equal(got, want) {
			return fmt.Sprintf("%s\nprinted %q, the oracle %q", trace, got, want)
		}
		if err := produce.CheckInvariants(&trace.config, &before, &state, command); err != nil {
			return fmt.Sprintf("%s\n%v", trace, err)
		}
	}
	return ""
}

func TestTheRightRulesAgreeWithTheOracleAndKeepTheInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "choice") }
		if difference := disagreement(draw, rapid.IntRange(1, 60).Draw(t, "length")); difference != "" {
			t.Fatal(difference)
		}
	})
}

func TestRandomCommandsAgreeWithTheOracle(t *testing.T) {
	const length = 40
	totalCommands := 20_000
	if tier.Large() {
		totalCommands = 1_000_000
	}
	random := rand.New(rand.NewPCG(tier.SeedFrom(20241), 1))
	for trace := range totalCommands / length {
		if difference := disagreement(random.IntN, length); difference != "" {
			t.Fatalf("trace %d: %s", trace, difference)
		}
	}
}
