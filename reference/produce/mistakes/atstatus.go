package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// atStatus returns the mistakes that show when STATUS removes a late follower from the ISR. The high watermark (HW) may
// then jump, and the requests that waited for it should be answered. A producer waits for the HW in its field Need.
func atStatus() []Mistake {
	return []Mistake{
		answersNotAtStatus(),
		statusLineFirst(),
		acksAllEveryReplica(),
		acksAllISRAtArrival(),
	}
}

func answersNotAtStatus() Mistake {
	onlyInFetch := func(actions ...produce.Action) func(*produce.Rules) {
		return func(r *produce.Rules) {
			r.Steps.Append = steplist.Without(r.Steps.Append, actions...)
			r.Steps.Produce = steplist.Without(r.Steps.Produce, actions...)
			r.Steps.Status = steplist.Without(r.Steps.Status, actions...)
		}
	}
	notInStatus := func(r *produce.Rules) { r.Steps.Status = steplist.Without(r.Steps.Status, produce.WakeProducers) }
	return Mistake{
		ID: "answers-not-at-status", Title: "the program does not answer waiting producers at STATUS",
		Topic: shrinkTopic, Stage: "3-shrink",
		Seen: "KAFKA-13091 (apache/kafka pull 11245), linkedin/kafka pull 477",
		Does: "The program does not answer the waiting producers when the high watermark rises at STATUS because a " +
			"follower was removed.",
		Tempting: "Fetches move the high watermark, so FETCH seems the only place to check. Kafka itself had this bug for years.",
		LessonSays: "The HW can rise when STATUS removes a slow follower. The requests that waited for that HW " +
			"are then answered.",
		Shows: "LAG_MAX 500. PRODUCE 1 acks all at t=0, broker 6 never fetches. At t=501 STATUS drops it: a " +
			"right program prints t=501 PRODUCE=1 ERROR=NONE OFFSET=0; this one prints the STATUS line alone.",
		Hint:     "The HW can also rise in a STATUS, when a slow follower is dropped. Do you ignore the waiting producers there?",
		Replaces: stepsField,
		Apply:    onlyInFetch(produce.WakeProducers),
		Variants: []func(*produce.Rules){
			compose(onlyInFetch(produce.WakeProducers), checkOnlyIfHWRose),
			onlyInFetch(produce.WakeProducers, produce.WakeConsumers),
			notInStatus,
			compose(notInStatus, checkOnlyIfHWRose),
		},
	}
}

func statusLineFirst() Mistake {
	return Mistake{
		ID: "status-line-first", Title: "the program prints the STATUS line before it answers producers",
		Topic: shrinkTopic, Stage: "3-shrink",
		Does: "The program prints the STATUS line first, and then the answers to the producers that waited for the " +
			"new high watermark.",
		Tempting:   "STATUS asks for a line, so it is natural to print that first and handle the rest afterwards.",
		LessonSays: "STATUS runs the check, raises the HW, answers the requests that waited for it, and prints its own line last.",
		Shows: "LAG_MAX 500. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
			"PRODUCE=1 first; this one begins with t=501 LEO=1 HW=1 ISR=5 WRITES=OK.",
		Hint:     "STATUS answers the waiting requests first and prints its own line last. Do you print that line too early?",
		Replaces: stepsField,
		Apply: func(r *produce.Rules) {
			r.Steps.Status = moveBeforeOrDrop(r.Steps.Status, produce.Print, produce.WakeConsumers)
		},
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) {
				r.Steps.Status = moveBeforeOrDrop(r.Steps.Status, produce.Print, produce.WakeProducers)
			},
		},
	}
}

func acksAllEveryReplica() Mistake {
	apply, ifHWRose := answeredWhen(func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
		return replicasWithRecords(s, p) == len(s.Replicas)
	})
	return Mistake{
		ID: "acks-all-every-replica", Title: "the program makes acks all wait for all of REPLICAS",
		Topic: shrinkTopic, Stage: "3-shrink",
		Seen: "Snailclimb/JavaGuide issue 1832, the text of WaitForAll in sarama",
		Does: "The program answers a request with acks all only when each broker of REPLICAS has its records, " +
			"in the ISR or not.",
		Tempting: "All means all, and many explanations leave the ISR out.",
		LessonSays: "acks all waits for the members of the ISR. A follower that has left the ISR does not " +
			"count, so it cannot block the producers.",
		Shows: "LAG_MAX 500. PRODUCE 1 acks all at t=0, broker 6 is dead. STATUS at t=501 drops it: a right " +
			"program prints t=501 PRODUCE=1 ERROR=NONE OFFSET=0; this one waits forever.",
		Hint: "A producer with acks all waits for the HW, not for all replicas. Do you also wait for followers " +
			"that have left the ISR?",
		Replaces: "Reached", // the rule that decides whether a producer can stop waiting
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func acksAllISRAtArrival() Mistake {
	apply, ifHWRose := answeredWhen(func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
		if p.Members == nil { // Rules.Reached is first called when the producer arrives
			p.Members = isrFlags(s)
		}
		return countReplicas(s, func(i int) bool { return p.Members[i] && s.Replicas[i].LEO < p.Need }) == 0
	})
	return Mistake{
		ID: "acks-all-isr-at-arrival", Title: "the program makes acks all wait for followers that left the ISR",
		Topic: shrinkTopic, Stage: "3-shrink",
		Seen:     `kafka-source, section 5: "They sound the same but aren't"`,
		Does:     "The program records the ISR when the request arrives, and waits until all of those replicas have its records.",
		Tempting: `"Every replica in the ISR" needs a list, and the obvious one is the ISR at the time of the append.`,
		LessonSays: "A request is answered when the HW passes its records, and the HW depends on the current " +
			"ISR. It does not wait for a follower that has been removed.",
		Shows: "LAG_MAX 500. PRODUCE 1 acks all at t=0 with 5 and 6 in sync. At t=501 broker 6 is dropped: a " +
			"right program prints t=501 PRODUCE=1 ERROR=NONE OFFSET=0; this one still waits for broker 6.",
		Hint: "The HW alone decides when a producer is answered. Do you save the ISR when the request arrives, and " +
			"wait for those brokers?",
		Replaces: "Reached",
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

// isrFlags returns, for each replica, whether it is in the ISR.
func isrFlags(s *produce.State) []bool {
	inISR := make([]bool, len(s.Replicas))
	for i := range inISR {
		inISR[i] = s.Replicas[i].InISR
	}
	return inISR
}
