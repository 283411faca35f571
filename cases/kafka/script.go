package kafka

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference/kafka" // the track's rules
)

const maxFollowers = 9

// script generates one random trace out of scenes, which are patterns of commands (see scenes.go).
// It follows the state of the correct leader, so that a scene can choose numbers relative to the
// current state.
type script struct {
	*gen.Draft     // the trace so far; its methods Below, Between and OneIn make random choices
	stage      int // index of the stage that the trace is for
	config     kafka.Config
	state      *kafka.State // belongs to the validator, which simulates the correct rules
	now        int64        // ms
}

// The indices of the stages. A trace uses only the features of its own stage and the earlier ones.
const (
	stageLog = iota
	stageFetch
	stageAcks
	stageShrink
	stageExpand
	stageMinISR
	stageRefusals
	stageEpochs
)

// generateTrace implements [gen.Exercise.Write]. It generates one random trace and returns its
// description. The index selects the first scene, so that every scene occurs in some trace.
func generateTrace(draft *gen.Draft, options gen.Options, index int) string {
	s := &script{Draft: draft, stage: stageEpochs}
	if i := slices.IndexFunc(stages(), func(stage cases.Stage) bool { return stage.ID == options.Stage }); i >= 0 {
		s.stage = i
	}
	scenes := slices.DeleteFunc(allScenes(), func(sc scene) bool { return sc.minStage > s.stage })
	first := scenes[index%len(scenes)]
	s.config = s.newConfig(options.Followers)
	length := s.Between((options.Commands+1)/2, options.Commands)
	s.Begin(*s.config.ToGeneric(), length)
	s.state = kafka.StateOf(s.Validator())
	// The time of a trace's first command must be greater than LAG_MAX.
	s.now = s.config.LagMax + 1 + int64(s.Below(1000))
	s.sendFirstLeader()
	first.play(s)
	for tries := 0; !s.Full() && tries < options.Commands; tries++ {
		s.Pick(scenes).play(s)
	}
	s.ReleaseLastSlot() // the draft has kept room for a final STATUS
	s.status()
	return first.description
}

// newConfig draws a header. If followers is 0, their number is random too. Here and in the scenes, a
// value is repeated in a list to make it more likely.
func (s *script) newConfig(followers int) kafka.Config {
	if followers == 0 {
		followers = s.Pick([]int{0, 1, 1, 2, 2, 2, 3, 4})
	}
	if s.stage < stageFetch {
		followers = 0
	}
	c := kafka.Config{LagMax: s.Pick([]int64{500, 500, 500, 1000, 30000, 100, 10, 2, 1, 0}), MinISR: 1}
	for range followers + 1 {
		c.Brokers = append(c.Brokers, kafka.Broker{ID: s.newID(c.Brokers), Epoch: int64(s.Between(1, 99))})
	}
	if s.stage >= stageMinISR && s.OneIn(3) {
		c.MinISR = int64(s.Between(1, followers+2))
	}
	if s.stage >= stageEpochs && s.OneIn(2) {
		c.Log = int64(s.Between(1, 6)) // records in the log at the start
		c.HW = int64(s.Between(0, int(c.Log)))
	}
	return c
}

// newID draws a broker id that is not taken.
func (s *script) newID(taken []kafka.Broker) int64 {
	for {
		id := int64(s.Between(0, s.Pick([]int{9, 9, 9, 120}))) // usually one digit
		if !slices.ContainsFunc(taken, func(b kafka.Broker) bool { return b.ID == id }) {
			return id
		}
	}
}

// sendFirstLeader sends the LEADER command that begins the trace.
func (s *script) sendFirstLeader() {
	all := allBrokers(len(s.config.Brokers) - 1)
	isr := all
	if s.stage >= stageExpand {
		isr = s.randomSubset(all)
	}
	if s.stage >= stageEpochs && s.OneIn(6) {
		all = s.randomSubset(all) | isr
	}
	epoch, version := int64(s.Between(1, 4)), int64(s.Between(0, 9))
	s.sendLeader(epoch, version, all, isr)
}

// randomSubset draws a subset of the brokers that includes the leader.
func (s *script) randomSubset(brokers kafka.Set) kafka.Set {
	subset := leaderOnly
	for broker := range brokers.Each() {
		if s.OneIn(2) {
			subset = subset.With(broker)
		}
	}
	return subset
}

// add appends a command at the current time, unless the draft rejects it.
func (s *script) add(command kafka.Command) {
	command.Time = s.now
	if command.Kind != kafka.Fetch {
		command.Last = noLastEpoch
	}
	s.Add(kafka.ToGeneric(command))
}

// epochStart returns the offset at which the current leader epoch began.
func (s *script) epochStart() int64 { return s.state.Start }

func (s *script) wait(ms int64) { s.now += max(0, ms) }

func (s *script) status() { s.add(kafka.Command{Kind: kafka.Status}) }

func (s *script) check() { s.add(kafka.Command{Kind: kafka.Check}) }

func (s *script) maybeStatus() {
	if s.OneIn(2) {
		s.status()
	}
}

// append appends a few records. It usually uses "acks all" if the trace's stage allows that.
func (s *script) append() {
	s.appendWith(s.stage >= stageAcks && !s.OneIn(3))
}

// acksAll and acksOne name the two values of appendWith's argument, which selects "acks all" or "acks 1".
const acksAll, acksOne = true, false

func (s *script) appendWith(all bool) {
	records := s.Pick([]int64{1, 1, 1, 2, 3})
	s.add(kafka.Command{Kind: kafka.Append, Records: records, All: all && s.stage >= stageAcks})
}

// noLastEpoch omits the argument of a FETCH that gives the epoch of the follower's last record.
const noLastEpoch = kafka.Unknown

// fetch fetches with the broker epoch from the metadata and the current leader epoch.
func (s *script) fetch(follower int, offset int64) {
	s.fetchAs(follower, s.state.Metadata[follower].Epoch, offset, s.state.Epoch, noLastEpoch)
}

// fetchAs is like fetch, but the caller chooses the epochs. In a trace for a stage before stageExpand, it does nothing for a
// follower outside the ISR, because that stage introduces joining the ISR.
func (s *script) fetchAs(follower int, brokerEpoch, offset, epoch, lastEpoch int64) {
	if s.stage < stageExpand && !s.state.ISR.Has(follower) {
		return
	}
	s.add(kafka.Command{
		Kind: kafka.Fetch, Broker: follower, BrokerEpoch: max(0, brokerEpoch), Offset: max(0, offset), Epoch: max(0, epoch),
		Last: max(noLastEpoch, min(lastEpoch, epoch)),
	})
}

func (s *script) answer(answer kafka.Answer) {
	s.add(kafka.Command{Kind: kafka.Respond, Answer: answer})
}

// randomAnswer sends a random response from the controller. In the stages before refusals are
// introduced, the response is always OK.
func (s *script) randomAnswer() {
	if s.stage < stageRefusals || s.OneIn(2) {
		s.answer(kafka.OK)
		return
	}
	s.answer(s.Pick([]kafka.Answer{
		kafka.IneligibleReplica, kafka.IneligibleReplica, kafka.OperationNotAttempted, kafka.InvalidUpdateVersion,
		kafka.FencedLeaderEpoch, kafka.UnknownTopicOrPartition, kafka.UnknownTopicID, kafka.InvalidRequest,
		kafka.NewLeaderElected, kafka.UnknownServerError, kafka.UnknownServerError,
	}))
}

func (s *script) sendBroker(follower int, brokerEpoch int64, health kafka.Health) {
	s.add(brokerCommand(follower, brokerEpoch, health))
}

func (s *script) sendLeader(epoch, version int64, replicas, isr kafka.Set) {
	s.add(leaderCommand(epoch, max(0, version), replicas, isr))
}

// followers returns the followers' indices in random order. The methods members and outsiders do the same for the followers
// inside and outside the ISR.
func (s *script) followers() []int { return s.shuffled(s.state.Replicas) }

func (s *script) members() []int { return s.shuffled(s.state.ISR) }

func (s *script) outsiders() []int { return s.shuffled(s.state.Replicas.Without(s.state.ISR)) }

func (s *script) shuffled(brokers kafka.Set) []int {
	all := slices.Collect(brokers.Without(leaderOnly).Each())
	s.Shuffle(all)
	return all
}

// randomBroker returns a random broker other than the leader, if there is one. It need not
// be a replica.
func (s *script) randomBroker() (int, bool) {
	if len(s.config.Brokers) == 1 {
		return 0, false
	}
	return s.Between(1, len(s.config.Brokers)-1), true
}

// waitForLag waits until the follower's lastCaughtUpTime is lag ms old.
func (s *script) waitForLag(follower int, lag int64) {
	s.wait(s.state.Followers[follower].LastCaughtUpTime + lag - s.now)
}

// waitForLagLimit waits until the follower's lag is LAG_MAX or, usually, 1 ms more.
func (s *script) waitForLagLimit(follower int) {
	s.waitForLag(follower, s.config.LagMax+s.Pick([]int64{0, 1, 1, 1}))
}
