package produce

import "math"

// This file holds the correct rules, which [CorrectRules] assigns to the fields of [Rules]. The
// comment on each rule cites its source: "page" is the course's interactive page on acks and
// min.insync.replicas, "lesson" is the course's lesson on replication, and names such as
// DelayedProduce are classes in Apache Kafka's source code. "Case A" and so on are lettered in those
// classes' comments.

// NoOffset is the OFFSET of an answer whose records are not in the log.
const NoOffset = -1

// Never is a deadline that no command reaches.
const Never = math.MaxInt64

// "Clients only talk to the leader" (lesson; ReplicaManager answers
// NOT_LEADER_OR_FOLLOWER).
func onceResigned(s *State) bool { return s.Resigned }

// An acks 0 request has no answer to carry the error, so its connection is closed
// (KafkaApis.handleProduceRequest).
func closeConnection() bool { return true }

// min.insync.replicas is "the smallest ISR size for which the leader accepts such writes at all"
// (lesson; Partition.appendRecordsToLeader). It applies only to acks=all requests, and is compared
// with the current ISR, without first removing late followers.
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

// The timeout counts from the arrival of the request (delayMs in DelayedOperation).
func fromArrival(arrival, timeout int64) int64 { return arrival + timeout }

// A request with acks 0 is never answered, because "the producer doesn't wait" (page).
func unlessAcksNone(acks Acks) bool { return acks != AcksNone }

// A request with acks 1 is answered once "the leader wrote it to its own log", whereas acks=all
// waits "until every replica in the ISR has the records" (page; Kafka's
// delayedProduceRequestRequired).
func onlyAcksAll(acks Acks) bool { return acks == AcksAll }

// A request that does not have to wait cannot fail, because the size of the ISR was checked just
// before the append.
func noError(*Config, *State) Error { return None }

// Kafka checks waiting requests only when the HW rises. Checking more often is
// equivalent, because nothing else can complete a request.
func alwaysCheck(bool) bool { return true }

// A producer's records are acknowledged "once the HW has passed them" (page;
// DelayedProduce.tryComplete).
func hwReachedRequired(_ *Config, s *State, p *Producer) bool { return s.HW >= p.Need }

// Kafka keeps waiting requests in a queue, and tries to complete every one of them in order
// (DelayedOperation's Watchers).
func allInOrder(order []int, ready []bool) []int {
	for i, isReady := range ready {
		if isReady {
			order = append(order, i)
		}
	}
	return order
}

// The error NOT_ENOUGH_REPLICAS_AFTER_APPEND is "for when the ISR shrank below the bound while
// waiting" (Partition.checkEnoughReplicasReachOffset).
func errorIfBelowMinISR(c *Config, s *State) Error {
	if s.ISRSize() < c.MinISR {
		return NotEnoughReplicasAfterAppend
	}
	return None
}

// An error undoes nothing: "the record has already been written to the leader's log".
func recordsStay(*State, *Producer) {}

// If the records are in the log, the answer has their offset, even with an error.
func baseOffset(base int64) int64 { return base }

// A deadline equal to the current time has passed: in Kafka, a timer has expired if its expiration
// is less than now + 1 ms (TimingWheel.add).
func atOrBefore(deadline, t int64) bool { return deadline <= t }

// Timers fire in order of deadline, as in Kafka. The tie-break is the exercise's choice.
func byDeadlineThenArrival(a, b Timer) bool {
	if a.Deadline != b.Deadline {
		return a.Deadline < b.Deadline
	}
	return a.Arrival < b.Arrival
}

// The answer carries the time of the deadline, because Kafka expires requests in a separate thread,
// which does not wait for the next command.
func atDeadline(deadline, _ int64) int64 { return deadline }

// A producer that times out always gets REQUEST_TIMED_OUT, which DelayedProduce's constructor sets
// in advance.
func timedOut(*Config, *State, *Producer) Error { return RequestTimedOut }

// A request that has timed out stops waiting, because Kafka completes each request exactly once
// (DelayedOperation.onComplete).
func stopWaiting() bool { return false }

// "Consumers only see records below the HW" (lesson; FetchIsolation.HIGH_WATERMARK).
func upToHW(s *State) int64 { return s.HW }

// A consumer is answered once its minimum is available. Kafka counts bytes (accumulatedSize >=
// minBytes in DelayedFetch, case G), whereas the exercise counts records.
func atLeastMin(_ *State, readable int64, consumer *Consumer) bool {
	return readable-consumer.Offset >= consumer.Min
}

// A consumer gets all records that are readable when it is answered, because Kafka reads the log
// again at that time (DelayedFetch.onComplete).
func allReadable(readable int64, consumer *Consumer) int64 { return readable - consumer.Offset }

// A consumer whose wait ends gets the records that are available (DelayedFetch.forceComplete).
func availableRecords(records int64) (int64, bool) { return records, true }

// When the leader resigns, waiting requests are answered at once (DelayedProduce, case B;
// DelayedFetch, case A).
func notLeader(bool) ResignOutcome { return ResignOutcome{Error: NotLeaderOrFollower} }
