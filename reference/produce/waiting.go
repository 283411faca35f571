package produce

import "slices"

// This file answers client requests, or lets them wait in State.Producers and State.Consumers until
// the high watermark (HW) has risen far enough. Kafka calls these lists the purgatory. Timeouts are
// in expire.go.
//
// Every decision is left to a function of [Rules], so that a mistake can replace it. Readable returns the offset up to
// which consumers may read, and Served returns how many records a consumer gets. Enough reports whether a consumer can
// stop waiting, and Reached whether a producer can. Looks reports whether to check the waiting requests at all.
// ConsumersTurn and ProducersTurn choose which requests to answer, and in which order.

// rejectIfNotLeader rejects the request if this broker no longer leads, and reports whether it
// did.
func (r *Rules) rejectIfNotLeader(e *execution) bool {
	command := e.command
	if !r.TurnsAway(e.state) { // still the leader
		return false
	}
	switch {
	case command.Kind == Consume:
		e.answerConsumer(command.Time, &Consumer{ID: command.ID, Offset: command.Offset}, NotLeaderOrFollower, 0)
	case command.Acks != AcksNone:
		e.answerProducer(command.Time, command.ID, NotLeaderOrFollower, NoOffset)
	case r.Closes(): // acks 0 has no answer, so the connection is closed instead
		e.reply.Print(lineClosed, command.Time).With(command.ID)
	}
	return true
}

// rejectIfBelowMinISR rejects a PRODUCE if the ISR is too small for it, and reports whether it did.
func (r *Rules) rejectIfBelowMinISR(e *execution) bool {
	if !r.Refuses(e.config, e.state, e.command.Acks) {
		return false
	}
	r.AfterRefusal(e.state, e.command.Records) // does nothing under the correct rules
	e.answerProducer(e.command.Time, e.command.ID, NotEnoughReplicas, NoOffset)
	return true
}

// answerOrQueueProducer answers a request whose records were just appended, or lets it wait. A
// producer's Base is the offset of its first record, and None is the error code for success.
func (r *Rules) answerOrQueueProducer(e *execution) {
	p, acks := &e.newProducer, e.command.Acks
	switch {
	case !r.Answered(acks): // the producer expects no answer
	case !r.WaitsForHW(acks):
		e.answerProducer(e.command.Time, p.ID, None, r.OffsetOnSuccess(p.Base))
	case r.Reached(e.config, e.state, p):
		r.completeProducer(e, p, r.ErrorAtOnce(e.config, e.state))
	default:
		e.state.Producers = append(e.state.Producers, *p)
		e.state.Arrivals++
		e.newProducerWaits = true
	}
}

// completeProducer answers a producer that has finished waiting for the HW.
func (r *Rules) completeProducer(e *execution, p *Producer, err Error) {
	offset := r.OffsetOnSuccess(p.Base)
	if err != None {
		offset = r.OffsetAfterAppend(p.Base)
		r.AfterAppendError(e.state, p)
	}
	e.answerProducer(e.command.Time, p.ID, err, offset)
}

// answerOrQueueConsumer answers a consumer at once, or lets it wait. With a wait of 0 it always
// answers.
func (r *Rules) answerOrQueueConsumer(e *execution) {
	command, readable := e.command, r.Readable(e.state)
	consumer := Consumer{
		ID: command.ID, Offset: command.Offset, Min: command.Min,
		Deadline: command.Time + command.Timeout, Arrival: e.state.Arrivals, Readable: Unset,
	}
	records := r.Served(readable, &consumer)
	if command.Timeout == 0 || r.Enough(e.state, readable, &consumer) {
		e.answerConsumer(command.Time, &consumer, None, records)
		return
	}
	e.state.Consumers = append(e.state.Consumers, consumer)
	e.state.Arrivals++
}

// wakeConsumers answers the waiting consumers for which enough records have become readable.
func (r *Rules) wakeConsumers(e *execution) {
	s := e.state
	if len(s.Consumers) == 0 || !r.Looks(e.hwRose) {
		return
	}
	readable := r.Readable(s)
	ready := make([]bool, len(s.Consumers))
	for i := range s.Consumers {
		ready[i] = r.Enough(s, readable, &s.Consumers[i])
	}
	order := r.ConsumersTurn(nil, ready)
	for _, i := range order {
		e.answerConsumer(e.command.Time, &s.Consumers[i], None, r.Served(readable, &s.Consumers[i]))
	}
	s.Consumers = deleteIndices(s.Consumers, order)
}

// wakeProducers answers the waiting producers whose records the HW has passed.
func (r *Rules) wakeProducers(e *execution) {
	s := e.state
	if len(s.Producers) == 0 || !r.Looks(e.hwRose) {
		return
	}
	ready := make([]bool, len(s.Producers))
	for i := range s.Producers {
		ready[i] = r.Reached(e.config, s, &s.Producers[i])
	}
	order := r.ProducersTurn(nil, ready)
	for _, i := range order {
		r.completeProducer(e, &s.Producers[i], r.ErrorAtHW(e.config, s))
	}
	s.Producers = deleteIndices(s.Producers, order)
}

// deleteIndices removes the elements at the given indices. It modifies list in place.
func deleteIndices[T any](list []T, indices []int) []T {
	if len(indices) == 0 {
		return list
	}
	kept := list[:0]
	for i := range list {
		if !slices.Contains(indices, i) {
			kept = append(kept, list[i])
		}
	}
	return kept
}

// dismissConsumers ends the wait of all consumers at RESIGN, as Rules.AtResign directs.
func (r *Rules) dismissConsumers(e *execution) {
	const toConsumer = true
	s, outcome := e.state, r.AtResign(toConsumer)
	if outcome.Waits {
		return
	}
	for i := range s.Consumers {
		consumer, records := &s.Consumers[i], int64(0)
		if outcome.Error == None {
			records = r.Readable(s) - consumer.Offset
		}
		if !outcome.Silent {
			e.answerConsumer(e.command.Time, consumer, outcome.Error, records)
		}
	}
	s.Consumers = s.Consumers[:0]
}

// dismissProducers is like dismissConsumers, for producers.
func (r *Rules) dismissProducers(e *execution) {
	const toConsumer = false
	s, outcome := e.state, r.AtResign(toConsumer)
	if outcome.Waits {
		return
	}
	for _, p := range s.Producers {
		if !outcome.Silent {
			e.answerProducer(e.command.Time, p.ID, outcome.Error, r.OffsetAtResign(p.Base))
		}
	}
	s.Producers = s.Producers[:0]
}

func (e *execution) answerProducer(t, id int64, err Error, offset int64) {
	e.reply.Print(lineProduce, t).With(id, int64(err), offset)
}

func (e *execution) answerConsumer(t int64, consumer *Consumer, err Error, records int64) {
	e.reply.Print(lineConsume, t).With(consumer.ID, int64(err), consumer.Offset, records)
}
