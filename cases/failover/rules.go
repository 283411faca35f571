package failover

// These texts are the values of [cases.Stage.Rule]. Each tells a student who has no handout what a program must do to pass
// one stage. ELR stands for eligible leader replicas.
const (
	ruleCopies = "The first of REPLICAS leads in epoch 0, every broker is up and in the ISR, and every log is empty. PRODUCE " +
		"appends its record to the leader's log and raises the leader's HW to the smallest LEO in the ISR, as far as the " +
		`leader knows them; once the HW is above the record, answer with a line such as "t=20 PRODUCE=m1 ERROR=NONE ` +
		`OFFSET=0". At a FETCH the leader notes the follower's LEO from before the fetch and raises the HW. The follower ` +
		"then copies the records that it lacks, and takes the HW that the leader had before this fetch. STATUS prints a " +
		`line such as "t=60 LEADER=5 EPOCH=0 ISR=5,6 ELR=- LAST=- LOST=-", and for each broker, in the order of REPLICAS, ` +
		`one such as "t=60 BROKER=5 STATE=UP HW=2 LOG=0:m1,m2" (LOG=- if it is empty).`

	ruleMembers = "After CRASH or STOP a follower has STATE=DOWN and leaves the ISR, and the leader raises the HW. START brings it " +
		"up with the log and the HW that it had, still outside the ISR. It joins at a FETCH if its LEO from before that " +
		"fetch is at or above the leader's HW, and it joins before the HW is raised."

	ruleElection = "When the leader goes down it leaves the ISR, unless it is the last member, and the first of REPLICAS that is up " +
		"and in the ISR leads. If there is none, nobody leads until a START brings one up: FETCH then does nothing, and " +
		"PRODUCE gets ERROR=LEADER_NOT_AVAILABLE OFFSET=-1. The epoch goes up by one whenever the leader changes, also to " +
		"nobody; new records get the new epoch, as in LOG=0:m1,m2;1:m4, and waiting records are never answered. A new " +
		"leader keeps its own HW, and raises it only when every other member has fetched from it, so at once if it is " +
		"alone. A follower takes the leader's HW even if that is lower than its own."

	ruleTruncation = "A FETCH by a follower that has records first compares the logs; let e be the epoch of its last record. The " +
		"leader finds its largest epoch that is at most e, counting its current epoch even without records (or takes e if " +
		"there is none), and that epoch's end: the offset of its first record of a later epoch, or else its LEO. If that " +
		"epoch is below e or the end is below the follower's LEO, nothing is copied and the leader does not count the " +
		"fetch. Instead the follower cuts off its records of epochs after the one found; if it has records of the epoch " +
		`found, it also cuts off those at or above that end. A CRASH with "lost n" cuts the last n records off the ` +
		"broker's log, and every cut lowers the broker's HW to its LEO if it was above."

	ruleLoss = `CRASH and RESTART with "lost n" cut the last n records off the broker's log, and lower its HW to its LEO if it ` +
		"was above. RESTART does nothing else: the broker stays up and in the ISR, and the leader does not notice. When a " +
		"broker becomes the leader, each record that was answered with ERROR=NONE and is not in its log is lost. STATUS " +
		"lists these in LOST, in the order of their answers, and they stay lost even if a later leader has them."

	ruleOperator = "ELECT preferred makes the first of REPLICAS the leader if another broker leads and the first is up and in the " +
		"ISR; the ISR does not change. ELECT unclean, if nobody leads, makes the first of REPLICAS that is up the leader " +
		"and the only member of the ISR. The new leader begins as after any election, with a new epoch. In all other " +
		"cases ELECT does nothing."

	ruleMinISR = "While the ISR has fewer than MIN_ISR members, the HW does not move and records that wait keep waiting. PRODUCE " +
		"then writes nothing and gets ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1; if nobody leads, the error is " +
		"LEADER_NOT_AVAILABLE instead. To join the ISR, a follower must fetch at or above the leader's HW and also at " +
		"or above the LEO that the leader had when its epoch began."

	ruleELR = "With ELR on, the last member leaves the ISR too, and LAST names the leader that left it empty, until a broker " +
		"leads again. Whenever a broker leaves or joins the ISR, empty the ELR if the ISR now has at least MIN_ISR " +
		"members; otherwise a broker that leaves enters the ELR, and one that joins leaves the ELR. A broker that starts " +
		"after a CRASH leaves the ELR before any election, but one that starts after a STOP stays in it; a RESTART takes " +
		"the broker out of the ISR and the ELR, and raises the HW if it was in the ISR. With an empty ISR, the first of " +
		"REPLICAS that is up and in the ELR leads, and moves from the ELR to the ISR; if the ELR is empty too, LAST leads " +
		"once it is up. ELECT unclean empties the ELR."
)
