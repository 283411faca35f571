package mistakes

import "isrgrade/reference/failover"

// This file defines the mistakes about the ELECT command, and about the field LOST of STATUS. That field lists the
// acknowledged records that a broker lacked when it became leader, and the rule LostTo updates it at each election.

// loss returns the mistakes about which records are reported as lost.
func loss() []Mistake { return []Mistake{lostCountsUnacknowledged(), lostForgiven()} }

func lostCountsUnacknowledged() Mistake {
	return Mistake{
		ID: "lost-counts-unacknowledged", Title: "the program lists records in LOST that were never acknowledged",
		Topic: Loss, Stage: "5-loss",
		Does: "The program lists in LOST every record that some broker has and the new leader does not, even if " +
			"it was never acknowledged.",
		Tempting:   "The record was there and is not any more.",
		LessonSays: "A record is lost only if it was acknowledged, and then a broker without it became the leader.",
		Shows: "PRODUCE m1, CRASH 5, STATUS: m1 was never acknowledged. A right program prints LOST=-; this one " +
			"prints LOST=m1.",
		Hint:     "Only a record that was answered with NONE can be lost. Do you also add unanswered records to LOST?",
		Replaces: "LostTo",
		Apply: func(r *rules) {
			correct := r.LostTo
			r.LostTo = func(s *failover.State, leader *failover.Broker) []failover.Record {
				return addMissing(correct(s, leader), s, leader)
			}
		},
	}
}

// addMissing extends the given list of lost records, without creating duplicates. It adds the records
// in s.Lost, and every record that some broker has but the leader lacks.
func addMissing(lost []failover.Record, s *failover.State, leader *failover.Broker) []failover.Record {
	var listed failover.RecordSet
	for _, record := range lost {
		listed = listed.With(record)
	}
	add := func(record failover.Record) {
		if !listed.Has(record) {
			listed, lost = listed.With(record), append(lost, record)
		}
	}
	for _, record := range s.Lost {
		add(record)
	}
	inLeaderLog := leader.Log.Records()
	for i := range s.Brokers {
		for _, entry := range s.Brokers[i].Log {
			if !inLeaderLog.Has(entry.Record) {
				add(entry.Record)
			}
		}
	}
	return lost
}

func lostForgiven() Mistake {
	return Mistake{
		ID: "lost-forgiven", Title: "the program removes a record from LOST when a later leader has it",
		Topic: Loss, Stage: "5-loss",
		Does: "The program builds LOST again at each election. So a record leaves the list when a later leader " +
			"has it.",
		Tempting:   "It is there again, so it is not lost.",
		LessonSays: "A lost record stays lost, even if a later leader has it, because readers missed it in the meantime.",
		Shows: "m1 is acknowledged, 6 becomes leader without it: LOST=m1. After ELECT unclean broker 5 leads, " +
			"which has m1. A right program still prints LOST=m1; this one prints LOST=-.",
		Hint: "A lost record stays lost, even if a later leader has it. Do you build LOST again at each " +
			"election, and forget the old list?",
		Replaces: "LostTo",
		Apply: func(r *rules) {
			correct := r.LostTo
			r.LostTo = func(s *failover.State, leader *failover.Broker) []failover.Record {
				forgotten := *s
				forgotten.Lost = nil
				return correct(&forgotten, leader)
			}
		},
	}
}

// operator returns the mistakes about the ELECT command.
func operator() []Mistake { return []Mistake{uncleanKeepsISR(), preferredIgnoresISR()} }

func uncleanKeepsISR() Mistake {
	return Mistake{
		ID: "unclean-keeps-isr", Title: "the program keeps the old ISR after ELECT unclean",
		Topic: Operator, Stage: "6-operator", Seen: "apache/kafka pull 10564, which fixed it",
		Does:     "The program elects a leader at ELECT unclean, but leaves the old members in the ISR.",
		Tempting: "The command seems to concern only the leader, not the ISR.",
		LessonSays: "After ELECT unclean the new leader is the only member of the ISR. The logs of the old members " +
			"may differ from its log.",
		Shows: "CRASH 5, START 5, CRASH 6, ELECT unclean: a right program prints LEADER=5 EPOCH=3 ISR=5; this " +
			"one prints ISR=6.",
		Hint:     "After ELECT unclean the new leader is the only member of the ISR. Do you keep the old members?",
		Replaces: "ISRAfterUnclean",
		Apply: func(r *rules) {
			r.ISRAfterUnclean = func(b *failover.Broker, _ bool) bool { return b.InISR }
		},
		Variants: []func(*rules){func(r *rules) {
			r.ISRAfterUnclean = func(b *failover.Broker, elected bool) bool { return b.InISR || elected }
		}},
	}
}

func preferredIgnoresISR() Mistake {
	return Mistake{
		ID: "preferred-ignores-isr", Title: "the program elects a broker outside the ISR at ELECT preferred",
		Topic: Operator, Stage: "6-operator",
		Does: "The program makes the first of REPLICAS the leader at ELECT preferred whenever that broker is " +
			"up, in the ISR or not.",
		Tempting: "The operator asked for it.",
		LessonSays: "At ELECT preferred the first of REPLICAS becomes the leader only if another broker leads, and " +
			"the first is up and in the ISR.",
		Shows: "CRASH 5, START 5, ELECT preferred, STATUS: a right program prints LEADER=6 EPOCH=1; this one " +
			"prints LEADER=5 EPOCH=2.",
		Hint: "ELECT preferred needs the first of REPLICAS to be up and in the ISR. Do you check only that it " +
			"is up?",
		Replaces: "PreferredMayLead",
		Apply: func(r *rules) {
			r.PreferredMayLead = (*failover.Broker).IsUp
		},
	}
}
