package failover

import (
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference/failover" // the track's rules
)

const maxFollowers = 9

// script generates one random trace out of scenes, which are patterns of commands (see scenes.go).
// It follows the state of the correct partition, so that a scene can choose commands that suit the
// current state.
type script struct {
	*gen.Draft     // the trace so far; its methods Below, Between and OneIn make random choices
	stage      int // index of the stage that the trace is for
	config     failover.Config
	state      *failover.State // belongs to the validator, which simulates the correct rules
	now        int64           // the time of the next command; it is printed, but no rule uses it
	produced   int             // the number of records so far
}

// The indices of the stages. A trace uses only the features of its own stage and the earlier ones.
const (
	stageCopies = iota
	stageMembers
	stageElection
	stageTruncation
	stageLoss
	stageOperator
	stageMinISR
	stageELR // eligible leader replicas
)

// generateTrace implements [gen.Exercise.Write]. It generates one random trace and returns its
// description. The index selects the first scene, so that every scene occurs in some trace.
func generateTrace(draft *gen.Draft, options gen.Options, index int) string {
	s := &script{Draft: draft, stage: stageELR}
	if options.Stage != "" {
		s.stage = slices.IndexFunc(stages(), func(stage cases.Stage) bool { return strings.EqualFold(stage.ID, options.Stage) })
	}
	scenes := s.scenesFor(options.Followers)
	first := scenes[index%len(scenes)]
	s.config = s.newConfig(first, options.Followers)
	length := s.Between((options.Commands+1)/2, options.Commands)
	s.Begin(failover.Header(s.config), length)
	s.state, _ = failover.StateOf(s.Validator())
	first.play(s)
	for tries := 0; !s.Full() && tries < options.Commands; tries++ {
		s.Pick(scenes).play(s)
	}
	s.ReleaseLastSlot() // the draft has kept room for a final STATUS
	s.status()
	return first.description
}

// newConfig draws a header in which the first scene is possible. If followers is 0, their number is
// random too.
func (s *script) newConfig(first scene, followers int) failover.Config {
	brokers := followers + 1
	if followers == 0 {
		brokers = max(first.minBrokers, s.Between(2, 4))
	}
	config := failover.Config{MinISR: 1, ELR: s.stage >= stageELR && (first.needsELR || s.OneIn(3))}
	if s.stage >= stageMinISR && (first.needsELR || s.OneIn(2)) {
		config.MinISR = s.Between(min(2, brokers), brokers)
	}
	if first.needsMinISR1 {
		config.MinISR = 1
	}
	// The ids are arbitrary. The list is cut to five unless more are needed, because shuffling a longer list would use more
	// random numbers, and so change the traces that existing seeds produce.
	ids := []int64{3, 5, 6, 7, 9, 0, 12, 21, 130, 1001}[:max(5, brokers)]
	if s.OneIn(2) {
		s.Shuffle(ids)
	}
	config.Replicas = ids[:brokers]
	return config
}

// add appends a command to the trace, provided that the command is valid and the
// trace's stage allows it. It reports whether the command was added.
func (s *script) add(command failover.Command) bool {
	command.Time = s.now
	if !s.allowed(&command) || !s.Add(failover.ToGeneric(command)) {
		return false
	}
	s.now += int64(s.Between(1, 4)) * 5 // 5 to 20 ms
	return true
}

// allowed reports whether the effects of a command suit the trace's stage. The leader may die only
// from the election stage on, and records may be lost only from the loss stage on. As an exception,
// a follower may lose records in the truncation stage, because it cannot become the leader without
// fetching them again.
func (s *script) allowed(command *failover.Command) bool {
	dies := command.Kind == failover.Crash || command.Kind == failover.Stop
	leads := command.Broker == s.state.Leader
	if dies && leads && s.stage < stageElection {
		return false
	}
	return command.Lost == 0 || s.stage >= stageLoss || s.stage == stageTruncation && !leads
}

func (s *script) produce() {
	if s.add(failover.Command{Kind: failover.Produce, Record: failover.Record(s.produced)}) {
		s.produced++
	}
}

func (s *script) fetch(broker int) { s.add(failover.Command{Kind: failover.Fetch, Broker: broker}) }

// catchUp fetches often enough for the broker to learn the leader's log and HW.
func (s *script) catchUp(broker int) {
	for range 3 {
		s.fetch(broker)
	}
}

// replicate produces a record and lets the live ISR members fetch until the high watermark has
// passed it.
func (s *script) replicate() {
	s.produce()
	for range 2 {
		for _, broker := range s.brokers((*failover.Broker).IsLiveMember) {
			s.fetch(broker)
		}
	}
}

// noLoss is the number of records lost by a broker that keeps its whole log.
const noLoss = 0

// crash crashes the broker, which loses up to the given number of records from the end of its log.
func (s *script) crash(broker, lost int) {
	lost = min(lost, s.state.Brokers[broker].LEO())
	if s.stage < stageTruncation {
		lost = 0
	}
	s.add(failover.Command{Kind: failover.Crash, Broker: broker, Lost: lost})
}

// takeDown takes the broker down at random by a clean stop, a crash, or a crash that loses a record.
func (s *script) takeDown(broker int) {
	switch s.Below(4) {
	case 0:
		s.add(failover.Command{Kind: failover.Stop, Broker: broker})
	case 1:
		s.crash(broker, 1)
	default:
		s.crash(broker, noLoss)
	}
}

func (s *script) start(broker int) { s.add(failover.Command{Kind: failover.Start, Broker: broker}) }

func (s *script) restart(broker, lost int) {
	lost = min(lost, s.state.Brokers[broker].LEO())
	s.add(failover.Command{Kind: failover.Restart, Broker: broker, Lost: lost})
}

func (s *script) electPreferred() { s.add(failover.Command{Kind: failover.ElectPreferred}) }

func (s *script) electUnclean() { s.add(failover.Command{Kind: failover.ElectUnclean}) }

func (s *script) status() { s.add(failover.Command{Kind: failover.Status}) }

func (s *script) maybeStatus() {
	if s.OneIn(2) {
		s.status()
	}
}

// brokers returns the indices of the matching brokers in random order.
func (s *script) brokers(match func(*failover.Broker) bool) []int {
	var indices []int
	for i := range s.state.Brokers {
		if match(&s.state.Brokers[i]) {
			indices = append(indices, i)
		}
	}
	s.Shuffle(indices)
	return indices
}

// followers returns the live brokers other than the leader, in random order.
func (s *script) followers() []int {
	return slices.DeleteFunc(s.brokers((*failover.Broker).IsUp), func(i int) bool { return i == s.state.Leader })
}

func (s *script) deadBrokers() []int {
	return s.brokers(func(b *failover.Broker) bool { return !b.Up })
}

// killLeader crashes the leader, which loses the given number of records. It returns that broker, or
// failover.Nobody if there is no leader.
func (s *script) killLeader(lost int) int {
	leader := s.state.Leader
	if leader != failover.Nobody {
		s.crash(leader, lost)
	}
	return leader
}

// restoreISR starts all brokers and brings them into the ISR if possible.
func (s *script) restoreISR() {
	for _, broker := range s.deadBrokers() {
		s.start(broker)
	}
	for _, broker := range s.followers() {
		s.catchUp(broker)
	}
}
