package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/isr"
)

// This file holds the mistakes that measure a follower's lag differently, or that remove late followers at another
// command than STATUS. "The check" is the step that removes them.

func checkAtFetchOnly() Mistake {
	return Mistake{
		ID: "check-at-fetch-only", Title: "the program removes late followers at FETCH and not at STATUS",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 5,
		Does: "The program looks for late followers at the end of each FETCH. At STATUS it only prints, so it " +
			"removes nobody until some follower fetches.",
		Tempting: "A fetch is where the leader learns about its followers, so it seems the moment to judge them.",
		LessonSays: "STATUS removes the late followers, raises the HW and prints. A check at a fetch would never " +
			"remove a follower that has stopped fetching.",
		Shows: "LAG_MAX 500. 4 records at t=0 and nobody fetches. At t=501 a right program prints HW=4 ISR=5; " +
			"this one prints HW=0 ISR=5,6.",
		Hint:     "Only STATUS removes followers. Do you remove them in FETCH instead?",
		Replaces: "Steps",
		Apply: func(r *isr.Rules) {
			r.Steps.Status = steplist.Without(r.Steps.Status, isr.ShrinkISR)
			r.Steps.Fetch = steplist.Append(r.Steps.Fetch, isr.ShrinkISR, isr.RaiseHW)
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				r.Steps.Status = steplist.Without(r.Steps.Status, isr.ShrinkISR)
				r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.ShrinkISR, isr.RaiseHW)
			},
			func(r *isr.Rules) { // in this variant, a FETCH can remove only the follower that fetched
				r.Steps.Status = steplist.Without(r.Steps.Status, isr.ShrinkISR)
				r.Steps.Fetch = steplist.Append(r.Steps.Fetch, isr.ExpelFetcher, isr.RaiseHW)
				r.Expels = func(c *isr.Config, s *isr.State, follower int, t int64) bool {
					return r.Leaves(c, s, follower, t)
				}
			},
		},
	}
}

func lagInWholeSeconds() Mistake {
	return Mistake{
		ID: "lag-in-whole-seconds", Title: "the program counts lag in whole seconds",
		Topic: ShrinkRule, Stage: "3-shrink",
		Does: "The program cuts ages and the limit to whole seconds before comparing them, or rounds the limit " +
			"up to one. It then keeps followers too long. If it rounds the timestamps too, it removes some " +
			"too early.",
		Tempting: "Many time functions give seconds, and a test that waits whole seconds never notices the lost milliseconds.",
		LessonSays: "Times and replica.lag.time.max.ms are in milliseconds. A follower leaves if its lag is above " +
			"the limit, even by one millisecond.",
		Shows: "LAG_MAX 500. 4 records at t=0, no fetch. At t=600 a right program prints HW=4 ISR=5; this one rounds both 600 " +
			"and 500 down to 0 seconds and prints HW=0 ISR=5,6.",
		Hint:     "All times are milliseconds. Do you divide or round a time or LAG_MAX?",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return replica != isr.Leader && (t-s.Replicas[replica].LastCaughtUpTime)/millisPerSecond > c.LagMax/millisPerSecond
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) { // each timestamp is rounded down to whole seconds before the subtraction
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					return replica != isr.Leader && t/millisPerSecond-s.Replicas[replica].LastCaughtUpTime/millisPerSecond > c.LagMax/millisPerSecond
				}
			},
			func(r *isr.Rules) { // LAG_MAX is rounded up to whole seconds, in a way that cannot overflow
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					age := t - s.Replicas[replica].LastCaughtUpTime
					return replica != isr.Leader && age > 0 && (age-1)/millisPerSecond*millisPerSecond >= c.LagMax
				}
			},
		},
	}
}

const millisPerSecond = 1000

func lagInTimeAndRecords() Mistake {
	return Mistake{
		ID: "lag-in-time-and-records", Title: "the program counts lag in records as well as in time",
		Topic: ShrinkRule, Stage: "3-shrink",
		Does: "The program removes late followers, and also those more than LAG_MAX records behind. Some " +
			"programs remove a follower only when both are true.",
		Tempting: "Old Kafka had two limits, one in messages and one in milliseconds, and two tests look safer " +
			"than one.",
		LessonSays: "A follower leaves if more than replica.lag.time.max.ms has passed since its lastCaughtUpTime. " +
			"The number of records that it lacks does not matter.",
		Shows: "LAG_MAX 500. Broker 6 is caught up at t=0; 501 records are appended at t=10. At t=20 a right program prints HW=0 " +
			"ISR=5,6; this one prints HW=501 ISR=5.",
		Hint:     "The rule for leaving the ISR is about time only. Does your check also count records?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return leaves(c, s, replica, t) || recordsBehind(s, replica) > c.LagMax
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				leaves := r.Leaves
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					return leaves(c, s, replica, t) && recordsBehind(s, replica) > c.LagMax
				}
			},
			func(r *isr.Rules) {
				r.Steps.Fetch = steplist.Append(r.Steps.Fetch, isr.ExpelFetcher, isr.RaiseHW)
				r.Expels = func(c *isr.Config, s *isr.State, follower int, _ int64) bool {
					return recordsBehind(s, follower) > c.LagMax
				}
			},
		},
	}
}

func recordsBehind(s *isr.State, replica int) int64 {
	return s.LeaderLEO() - s.Replicas[replica].LEO
}

func lagByRecordAge() Mistake {
	return Mistake{
		ID: "lag-by-record-age", Title: "the program measures lag by the oldest missing record",
		Topic: ShrinkRule, Stage: "3-shrink", Seen: 1,
		Does: "The program asks how long ago the record at the follower's offset was appended. It never treats " +
			"a follower that lacks nothing as late.",
		Tempting: "How long the follower has been missing something sounds like the very definition of lag.",
		LessonSays: "The lag counts from lastCaughtUpTime, when the follower was last caught up, and not from when " +
			"the records that it lacks were written.",
		Shows: "LAG_MAX 500. Broker 6 has all 4 records at t=100; the next is appended at t=550. At t=650 a " +
			"right program prints ISR=5, because 650 - 100 > 500; this one prints ISR=5,6.",
		Hint:     "Does your STATUS use the time of an APPEND instead of lastCaughtUpTime?",
		Replaces: "Leaves",
		Apply: func(r *isr.Rules) {
			r.Steps.Append = steplist.Append(r.Steps.Append, isr.NoteAppend) // records the APPEND in s.Appended
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				batch, found := s.FirstBatchAfter(s.Replicas[replica].LEO)
				return found && t-batch.Time > c.LagMax
			}
		},
	}
}

func neverCaughtUpExempt() Mistake {
	return Mistake{
		ID: "never-caught-up-exempt", Title: "the program keeps a follower that was never caught up",
		Topic: ShrinkRule, Stage: "3-shrink",
		Does: "The program gives a follower no lastCaughtUpTime until a fetch shows it caught up, and skips it " +
			"in the check until then.",
		Tempting: "None or null is a natural way to store that it never happened, and the check cannot subtract from that.",
		LessonSays: "lastCaughtUpTime is 0 at the start, and not missing. So the lag of a follower that has never " +
			"caught up counts from time 0.",
		Shows: "LAG_MAX 500, the leader has 4. Broker 6 fetches from offset 0 at t=100 and is never caught up. " +
			"At t=600 a right program prints HW=4 ISR=5; this one prints HW=0 ISR=5,6.",
		Hint:     "lastCaughtUpTime starts at 0. Does your STATUS skip a follower for which it is 0 or not set?",
		Replaces: "Leaves", Wraps: true,
		Apply: func(r *isr.Rules) {
			r.Steps.Fetch = steplist.Prepend(r.Steps.Fetch, isr.NoteCredit) // sets Credited once the follower is caught up
			leaves := r.Leaves
			r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
				return s.Replicas[replica].Credited && leaves(c, s, replica, t)
			}
		},
		Variants: []func(*isr.Rules){
			func(r *isr.Rules) {
				leaves := r.Leaves
				r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
					return s.Replicas[replica].LastCaughtUpTime != 0 && leaves(c, s, replica, t)
				}
			},
		},
	}
}

// lenientShrink is not in [All], since the diagnosis names it by its effect. Its plainest form is one millisecond late.
func lenientShrink() catalogueEntry {
	metadata := reference.Metadata{
		ID: "lenient-shrink", Title: "the program keeps a follower beyond LAG_MAX",
		CommonName: "lenient shrink", Form: "late-by-half-more", Topic: string(ShrinkRule), Stage: "3-shrink",
		Does: "The program does remove followers, but keeps one that has been silent for longer than LAG_MAX, " +
			"even if no other is late.",
		Simulated: "Here, lenient-shrink has a margin of 1 ms: it keeps a follower only if the lag is exactly " +
			"LAG_MAX + 1.",
		Tempting: "Removing a follower seems harsh, so it gets a margin or a second chance. Rounding the times " +
			"has the same effect.",
		LessonSays: "A follower leaves in the first check at which its lag is above the limit, even by one " +
			"millisecond.",
		Shows: "LAG_MAX 500. Broker 6 catches up at t=100, and then stays silent. At t=601 a right program " +
			"prints ISR=5; one that allows a margin prints ISR=5,6.",
		Hint: "A follower leaves as soon as its lag exceeds LAG_MAX. Do you add a margin, round the times, or " +
			"test anything else?",
		Replaces: "Leaves",
	}
	return catalogueEntry{Metadata: metadata, Apply: func(r *isr.Rules) {
		r.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
			return replica != isr.Leader && t-s.Replicas[replica].LastCaughtUpTime-1 > c.LagMax
		}
	}}
}
