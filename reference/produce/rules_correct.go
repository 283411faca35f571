package produce

import "math"

// This file holds the correct rules, which [CorrectRules] assigns to the fields of [Rules]. The comments cite three
// sources: the course's interactive page on acks and min.insync.replicas, the course's lesson on replication, and
// classes such as DelayedProduce in Apache Kafka's source code.

// NoOffset is the OFFSET of an answer whose records are not in the log.
const NoOffset = -1

// Never is a deadline that no command reaches.
const Never = math.MaxInt64

// onceResigned rejects requests after RESIGN, because "clients only talk to the leader" (the course lesson). Kafka's
// ReplicaManager answers such requests with NOT_LEADER_OR_FOLLOWER.
func onceResigned(s *State) bool { return s.Resigned }

// closeConnection closes the connection of a rejected acks 0 request, because such a request has no answer that could
// carry the error. Kafka does so in KafkaApis.handleProduceRequest.
func closeConnection() bool { return true }

// acksAllBelowMinISR refuses a request with acks=all while the ISR has fewer than MIN_ISR members. That setting is "the
// smallest ISR size for which the leader accepts such writes at all" (the course lesson; in Kafka, see
// Partition.appendRecordsToLeader). The current ISR counts, without first removing late followers.
func acksAllBelowMinISR(c *Config, s *State, acks Acks) bool {
	return acks == AcksAll && s.ISRSize() < c.MinISR
}

// nothingWritten leaves the state unchanged, because a request that is refused with NOT_ENOUGH_REPLICAS is not
// appended.
func nothingWritten(*State, int64) {}

// firstRecord returns the offset of a request's first record, which the answer reports, as Kafka's ProduceResponse
// does.
func firstRecord(leo, _ int64) int64 { return leo }

// afterLastRecord returns the HW that a producer waits for. Only records below the HW are safe, so the HW must pass the
// request's last record. Kafka's DelayedProduce likewise fixes requiredOffset = lastOffset + 1 at the append.
func afterLastRecord(leo, n int64) int64 { return leo + n }

// fromArrival counts the timeout from the arrival of the request, like delayMs in Kafka's DelayedOperation.
func fromArrival(arrival, timeout int64) int64 { return arrival + timeout }

// unlessAcksNone answers every request except one with acks 0, for which "the producer doesn't wait" (the course's page
// on acks).
func unlessAcksNone(acks Acks) bool { return acks != AcksNone }

// onlyAcksAll makes only acks=all wait for the HW. According to the course's page on acks, a request with acks 1 is
// answered once "the leader wrote it to its own log", whereas acks=all waits "until every replica in the ISR has the
// records". In Kafka, see delayedProduceRequestRequired.
func onlyAcksAll(acks Acks) bool { return acks == AcksAll }

// noError is the result of an acks=all request that does not have to wait. Such a request cannot fail, because the size
// of the ISR was checked just before the append.
func noError(*Config, *State) Error { return None }

// alwaysCheck checks the waiting requests whether or not the HW has risen. Kafka checks them only when the HW rises.
// The output is the same, because only a higher HW gives a request what it waits for.
func alwaysCheck(bool) bool { return true }

// hwReachedRequired lets a producer stop waiting for its records "once the HW has passed them" (the course's page on
// acks). In Kafka, see DelayedProduce.tryComplete.
func hwReachedRequired(_ *Config, s *State, p *Producer) bool { return s.HW >= p.Need }

// allInOrder answers every waiting request that is ready, in order of arrival. Kafka likewise keeps waiting requests in
// a queue (Watchers, for its class DelayedOperation), and tries to complete every one of them in order.
func allInOrder(order []int, ready []bool) []int {
	for i, isReady := range ready {
		if isReady {
			order = append(order, i)
		}
	}
	return order
}

// errorIfBelowMinISR fails a request that has waited for the HW if the ISR is now too small. The error
// NOT_ENOUGH_REPLICAS_AFTER_APPEND is "for when the ISR shrank below the bound while waiting". In Kafka, see
// Partition.checkEnoughReplicasReachOffset.
func errorIfBelowMinISR(c *Config, s *State) Error {
	if s.ISRSize() < c.MinISR {
		return NotEnoughReplicasAfterAppend
	}
	return None
}

// recordsStay leaves the log unchanged when an appended request fails or times out, because "the record has already
// been written to the leader's log".
func recordsStay(*State, *Producer) {}

// baseOffset reports the offset of the request's first record. An answer has that offset whenever the records are in
// the log, even if it carries an error.
func baseOffset(base int64) int64 { return base }

// atOrBefore counts a deadline that equals the current time as passed. In Kafka's TimingWheel.add, too, a timer has
// expired if its expiration is less than now + 1 ms.
func atOrBefore(deadline, t int64) bool { return deadline <= t }

// byDeadlineThenArrival times requests out in order of deadline, as Kafka does. Ordering equal deadlines by arrival is
// the exercise's own choice.
func byDeadlineThenArrival(a, b Timer) bool {
	if a.Deadline != b.Deadline {
		return a.Deadline < b.Deadline
	}
	return a.Arrival < b.Arrival
}

// atDeadline prints a timeout with the time of its deadline, not of the command at which it is noticed. Kafka expires
// requests in a separate thread, which does not wait for the next command.
func atDeadline(deadline, _ int64) int64 { return deadline }

// timedOut gives every producer that times out the error REQUEST_TIMED_OUT, whatever the state of the ISR. Kafka's
// DelayedProduce sets that error in advance, in its constructor.
func timedOut(*Config, *State, *Producer) Error { return RequestTimedOut }

// stopWaiting takes a request that has timed out off the waiting list, because Kafka completes each request exactly
// once (see its DelayedOperation.onComplete).
func stopWaiting() bool { return false }

// upToHW lets consumers read up to the HW, because "consumers only see records below the HW" (the course lesson). Kafka
// calls this FetchIsolation.HIGH_WATERMARK.
func upToHW(s *State) int64 { return s.HW }

// atLeastMin lets a consumer stop waiting once it can read its minimum number of records. Kafka counts bytes instead of
// records: its DelayedFetch tests accumulatedSize >= minBytes (case G in the comments of that class).
func atLeastMin(_ *State, readable int64, consumer *Consumer) bool {
	return readable-consumer.Offset >= consumer.Min
}

// allReadable gives a consumer all records that are readable when it is answered, because Kafka reads the log again at
// that time (see its DelayedFetch.onComplete).
func allReadable(readable int64, consumer *Consumer) int64 { return readable - consumer.Offset }

// availableRecords answers a consumer whose wait ends with the records that are available, as Kafka's
// DelayedFetch.forceComplete does.
func availableRecords(records int64) (int64, bool) { return records, true }

// notLeader answers each waiting request with NOT_LEADER_OR_FOLLOWER as soon as the leader resigns. In the comments of
// Kafka's source code, this is case B of DelayedProduce and case A of DelayedFetch.
func notLeader(bool) ResignOutcome { return ResignOutcome{Error: NotLeaderOrFollower} }
