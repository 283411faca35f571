package produce

import "slices"

// This file handles timeouts. There is no clock: a deadline is noticed at the first command whose
// time has reached it, and the waiting request is answered before that command runs. Every decision
// is left to a function of [Rules], so that a mistake can replace it: Due reports whether a deadline
// has passed, and ExpiryTime returns the time to print, normally the deadline.

// expireNewProducer times out the producer that has just begun to wait, if its deadline has already
// passed, as it has with a timeout of 0.
func (r *Rules) expireNewProducer(e *execution) {
	last := len(e.state.Producers) - 1
	if e.newProducerWaits && r.Due(e.state.Producers[last].Deadline, e.command.Time) {
		r.expireProducer(e, last)
	}
}

// expireAll answers all requests whose deadline has passed, in the order that Rules.Earlier defines.
func (r *Rules) expireAll(e *execution) {
	s := e.state
	for {
		producer, consumer := r.nextProducer(s, e.command.Time), r.nextConsumer(s, e.command.Time)
		switch {
		case producer < 0 && consumer < 0:
			return
		case consumer < 0 || producer >= 0 && r.Earlier(s.Producers[producer].timer(), s.Consumers[consumer].timer()):
			r.expireProducer(e, producer)
		default:
			r.expireConsumer(e, consumer)
		}
	}
}

func (p *Producer) timer() Timer { return Timer{p.Deadline, p.Arrival} }

func (consumer *Consumer) timer() Timer { return Timer{consumer.Deadline, consumer.Arrival} }

// nextProducer returns the index of the waiting producer to time out next, among those whose deadline has passed at
// time t. It returns -1 if there is none.
func (r *Rules) nextProducer(s *State, t int64) int {
	next := -1
	for i := range s.Producers {
		p := &s.Producers[i]
		if p.TimedOut || !r.Due(p.Deadline, t) {
			continue
		}
		if next < 0 || r.Earlier(p.timer(), s.Producers[next].timer()) {
			next = i
		}
	}
	return next
}

// nextConsumer returns the index of the waiting consumer to time out next, among those whose deadline has passed at
// time t. It returns -1 if there is none.
func (r *Rules) nextConsumer(s *State, t int64) int {
	next := -1
	for i := range s.Consumers {
		consumer := &s.Consumers[i]
		if !r.Due(consumer.Deadline, t) {
			continue
		}
		if next < 0 || r.Earlier(consumer.timer(), s.Consumers[next].timer()) {
			next = i
		}
	}
	return next
}

// expireProducer answers waiting producer i with a timeout error, and removes it from the waiting list. Under the
// correct rules, AfterTimeout does nothing and StaysAfterTimeout returns false; both exist for mistakes to replace.
func (r *Rules) expireProducer(e *execution, i int) {
	p := e.state.Producers[i]
	e.answerProducer(r.ExpiryTime(p.Deadline, e.command.Time), p.ID,
		r.TimeoutError(e.config, e.state, &p), r.OffsetAtTimeout(p.Base))
	r.AfterTimeout(e.state, &p)
	if r.StaysAfterTimeout() {
		e.state.Producers[i].TimedOut = true
		return
	}
	e.state.Producers = slices.Delete(e.state.Producers, i, i+1)
}

// expireConsumer answers waiting consumer i, whose deadline has passed, with the records that are available, and
// removes it from the waiting list.
func (r *Rules) expireConsumer(e *execution, i int) {
	consumer := e.state.Consumers[i]
	available := r.Served(r.Readable(e.state), &consumer) // the number of records from the consumer's offset up to the HW
	records, answered := r.AtEndOfWait(available)
	if answered {
		e.answerConsumer(r.ExpiryTime(consumer.Deadline, e.command.Time), &consumer, None, records) // None means no error
	}
	e.state.Consumers = slices.Delete(e.state.Consumers, i, i+1)
}
