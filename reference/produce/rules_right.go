package produce

import "math"

// The correct rules, each with its source. "page" is the interactive page on acks and
// min.insync.replicas, "lesson" is the lesson on replication, and class names are from
// Apache Kafka.

// NoOffset is the OFFSET of an answer whose records are not in the log.
const NoOffset = -1

// Never is a deadline that no command reaches.
const Never = math.MaxInt64

// "Clients only talk to the leader" (lesson; ReplicaManager answers
// NOT_LEADER_OR_FOLLOWER).
func onceResigned(s *State) bool { return s.Resigned }

// An acks 0 request has no answer to carry the error, so its connection is closed
// (KafkaApis.handleProduceRequest).
func always() bool { return true }

// min.insync.replicas is "the smallest ISR size for which the leader accepts such writes
// at all" (lesson; Partition.appendRecordsToLeader). It applies only to acks all, and to
// the ISR as of the last check.
func acksAllBelowMinISR(c *Config, s *State, acks Acks) bool {
	return acks == AcksAll && s.ISRSize() < c.MinISR
}

// A request refused with NOT_ENOUGH_REPLICAS is not appended.
func nothingWritten(*State, int64) {}

// The base offset is that of the first record (ProduceResponse).
func firstRecord(leo, _ int64) int64 { return leo }

// Records below the HW are safe, so the HW must pass the last one (DelayedProduce:
// requiredOffset = lastOffset + 1, fixed at the append).
func afterLastRecord(leo, n int64) int64 { return leo + n }

// delayMs counts from the arrival (DelayedOperation).
func fromArrival(arrival, timeout int64) int64 { return arrival + timeout }

// "0: Never; the producer doesn't wait" (page).
func unlessAcksNone(acks Acks) bool { return acks != AcksNone }

// "1: The leader wrote it to its own log", whereas acks all waits "until every replica in
// the ISR has the records" (page; delayedProduceRequestRequired).
func onlyAcksAll(acks Acks) bool { return acks == AcksAll }

// The size of the ISR was checked just before the append.
func noError(*Config, *State) Error { return None }

// Kafka checks waiting requests only when the HW rises. Checking more often is
// equivalent, because nothing else can complete a request.
func riseOrNot(bool) bool { return true }

// A producer is answered "once the HW has passed them" (page;
// DelayedProduce.tryComplete).
func hwAtNeed(_ *Config, s *State, p *Producer) bool { return s.HW >= p.Need }

// A watch list is a queue, and every request in it is tried (DelayedOperation's
// Watchers).
func allInOrder(order []int, ready []bool) []int {
	for i, is := range ready {
		if is {
			order = append(order, i)
		}
	}
	return order
}

// The second error is "for when the ISR shrank below the bound while waiting"
// (Partition.checkEnoughReplicasReachOffset).
func isrCountedAgain(c *Config, s *State) Error {
	if s.ISRSize() < c.MinISR {
		return NotEnoughReplicasAfterAppend
	}
	return None
}

// An error undoes nothing: "the record has already been written to the leader's log".
func recordsStay(*State, *Producer) {}

// If the records are in the log, the answer has their offset, even with an error.
func theBase(base int64) int64 { return base }

// A timer has expired if expiration < now + 1 ms (TimingWheel.add).
func atOrBefore(deadline, t int64) bool { return deadline <= t }

// Timers fire in order of deadline, as in Kafka. The tie-break is the exercise's choice.
func byDeadlineThenArrival(a, b Timer) bool {
	if a.Deadline != b.Deadline {
		return a.Deadline < b.Deadline
	}
	return a.Arrival < b.Arrival
}

// Kafka's reaper runs in its own thread and does not wait for a command.
func atDeadline(deadline, _ int64) int64 { return deadline }

// DelayedProduce's constructor sets this error in advance.
func timedOut(*Config, *State, *Producer) Error { return RequestTimedOut }

// onComplete runs exactly once (DelayedOperation).
func never() bool { return false }

// "Consumers only see records below the HW" (lesson; FetchIsolation.HIGH_WATERMARK).
func theHW(s *State) int64 { return s.HW }

// accumulatedSize >= minBytes (DelayedFetch, case G), here counted in records.
func atLeastMin(_ *State, readable int64, consumer *Consumer) bool {
	return readable-consumer.Offset >= consumer.Min
}

// onComplete reads the log again (DelayedFetch).
func upToNow(readable int64, consumer *Consumer) int64 { return readable - consumer.Offset }

// forceComplete answers with the available records (DelayedFetch).
func availableRecords(records int64) (int64, bool) { return records, true }

// Waiting requests are answered at once (DelayedProduce, case B; DelayedFetch, case A).
func notLeader(bool) Farewell { return Farewell{Error: NotLeaderOrFollower} }
