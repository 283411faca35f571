package isr

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference/isr" // the track's rules
)

func newJudge() *gen.Judge {
	return &gen.Judge{
		Rules: judgedRules(), EditedRules: editedRules(), Traces: ruleTraces, Steps: judgeSteps,
		Mistakes: mistakeTests(), Effects: effects(),
	}
}

// A stepJudge checks a program's replies to one trace against the rules, one reply at a time; see [gen.Judge]. It divides
// the trace into steps. A step is either a single STATUS, or another command and the STATUS that follows it.
type stepJudge struct {
	config isr.Config
	// right is the state of a correct program after the current step. Its offsets and times for the followers depend only on
	// the input, so they are also valid for a program whose ISR or HW has gone wrong.
	right     isr.State
	reachedAt []int64     // when each replica last fetched at the leader's LEO
	command   isr.Command // the first command of the current step
	time      int64       // the time of the STATUS that ends the current step
	// before and now are the judged program's replies to the previous and the current step. wanted is a correct program's
	// reply to the current step.
	before, now, wanted reply
	// index is the position of the current reply among the program's replies, from 0.
	index int
	// hadWrongLEO is set once the program has printed a wrong LEO. Its ISR and HW may then be wrong for that reason alone, so
	// the rules on when followers leave or join, and on how far the HW rises, are no longer checked.
	hadWrongLEO bool
	// hadWrongISR is set once the program has printed a wrong ISR. It may then have computed its HW and WRITES
	// correctly, but from other members than those that it prints.
	hadWrongISR bool
	steps       []gen.Step
}

// judgeSteps implements [gen.Judge.Steps]: it checks the lines that a program printed for the trace against the rules. It
// stops at the first command that is not directly followed by STATUS, and at the first STATUS whose reply is missing.
func judgeSteps(trace *cases.Trace, lines []string) []gen.Step {
	config, rules, commands := isr.ReadConfig(&trace.Config), isr.CorrectRules(), isr.AllFromGeneric(trace.Commands())
	printed, wanted := readReplies(trace, lines), readReplies(trace, slices.Concat(trace.Expected()...))
	if len(printed) > len(wanted) { // with surplus replies, it is unknown which reply belongs to which STATUS
		return nil
	}
	j := stepJudge{config: config, right: rules.Begin(&config), reachedAt: make([]int64, len(config.Replicas))}
	j.now = reply{numbers: map[string]int64{labelLEO: 0, labelHW: 0}, isr: config.Replicas, hasISR: true}
	for ; len(commands) > 0 && j.index < len(printed); j.index++ {
		j.command, j.before, j.now, j.wanted = commands[0], j.now, printed[j.index], wanted[j.index]
		status := slices.IndexFunc(commands, func(c isr.Command) bool { return c.Kind == isr.Status })
		time, hasTime := j.now.numbers[labelTime]
		if status < 0 || status > 1 || len(printed) < len(wanted) && (!hasTime || time != commands[status].Time) {
			break
		}
		j.time = commands[status].Time
		for _, command := range commands[:status+1] {
			rules.Step(&config, &j.right, command, new(isr.Reply))
		}
		commands = commands[status+1:]
		if j.command.Kind == isr.Fetch && j.command.Offset >= j.right.LeaderLEO() {
			j.reachedAt[j.command.Follower] = j.command.Time
		}
		j.judgeLEO()
		j.judgeISR()
		j.judgeHW()
		j.judgeWrites()
	}
	j.markWrongLeader()
	return j.steps
}

// markWrongLeader marks the steps of a trace on which the program removes the leader. It may have taken another broker
// for the leader from the start, which makes right code break the rules on followers, on the HW and on writes.
func (j *stepJudge) markWrongLeader() {
	removesLeader := func(step gen.Step) bool { return step.Rule == "leader-stays" && step.Broken != "" }
	if !slices.ContainsFunc(j.steps, removesLeader) {
		return
	}
	for i, step := range j.steps {
		j.steps[i].IsSymptom = !slices.Contains([]string{"leo", "start", "members", "leader-stays"}, step.Rule)
	}
}

// add records the result of checking the current reply against step.Rule. broken reports whether the reply breaks the rule, and
// format and args then describe how. isTest reports whether the situation tests the rule, which means that a wrong program
// could have broken it here. If neither is true, nothing is recorded.
func (j *stepJudge) add(step gen.Step, isTest, broken bool, format string, args ...any) {
	if broken {
		rule := judgedRules()[slices.IndexFunc(judgedRules(), func(rule gen.Rule) bool { return rule.ID == step.Rule })]
		step.Stage = cmp.Or(step.Stage, rule.Stage)
		step.Broken, step.Differs = fmt.Sprintf(format, args...), j.now.differs(j.wanted, rule.Field)
	}
	if broken || isTest {
		step.Reply, step.Line = j.index, j.now.line
		j.steps = append(j.steps, step)
	}
}

// lastTwoValues returns the number with the given label, such as "HW", from the program's previous and current reply. ok is false
// unless the number could be read in both replies.
func (j *stepJudge) lastTwoValues(label string) (before, now int64, ok bool) {
	before, okBefore := j.before.numbers[label]
	now, okNow := j.now.numbers[label]
	return before, now, okBefore && okNow
}

func (j *stepJudge) judgeLEO() {
	before, now, ok := j.lastTwoValues(labelLEO)
	j.hadWrongLEO = j.hadWrongLEO || ok && now != j.right.LeaderLEO()
	switch {
	case !ok:
	case j.command.Kind == isr.Append:
		j.add(gen.Step{Rule: "leo"}, before > 0, now != before+j.command.Records, "Your program printed the LEO %d after APPEND added %d to %d.", now, j.command.Records, before)
	default:
		j.add(gen.Step{Rule: "leo"}, false, now != before, "Your program's LEO went from %d to %d without an APPEND.", before, now)
	}
}

// invalidID returns the first id in the reply's ISR that does not belong to a replica, or that is listed twice.
func (j *stepJudge) invalidID(r reply) (id int64, found bool) {
	for i, id := range r.isr {
		if !slices.Contains(j.config.Replicas, id) || slices.Contains(r.isr[:i], id) {
			return id, true
		}
	}
	return 0, false
}

func (j *stepJudge) judgeISR() {
	if !j.now.hasISR {
		return
	}
	j.hadWrongISR = j.hadWrongISR || j.now.differs(j.wanted, labelISR)
	invalid, found := j.invalidID(j.now)
	if slices.Contains(j.config.Replicas, invalid) {
		j.add(gen.Step{Rule: "members"}, true, found, "Your program lists broker %d more than once.", invalid)
	} else {
		j.add(gen.Step{Rule: "members"}, true, found, "Your program lists %d, which is not among the replicas.", invalid)
	}
	isStart := j.index == 0 && j.command.Kind == isr.Status && j.command.Time == 0
	for replica, id := range j.config.Replicas {
		was, is := slices.Contains(j.before.isr, id), slices.Contains(j.now.isr, id)
		switch {
		case isStart:
			j.add(gen.Step{Rule: "start"}, true, !is, "Your program starts without broker %d in the ISR.", id)
		case !j.before.hasISR, replica == isr.Leader && !was:
		case replica == isr.Leader:
			j.add(gen.Step{Rule: "leader-stays"}, j.time > j.config.LagMax, !is,
				"Your program removed broker %d, which is the leader: the first of REPLICAS.", id)
		case j.hadWrongLEO:
		case was:
			j.judgeMember(replica, is)
		default:
			j.judgeOutsider(replica, is)
		}
	}
}

// ages returns how many ms ago a follower was last caught up. age follows the whole caught-up rule. byFirstBranch counts
// only fetches at the leader's current LEO, and so ignores the rule's second branch, which also credits a fetch that reaches
// the LEO that the leader had at the follower's previous fetch.
func (j *stepJudge) ages(follower int) (age, byFirstBranch int64) {
	return j.time - j.right.Replicas[follower].LastCaughtUpTime, j.time - j.reachedAt[follower]
}

// judgeMember checks the rules for a follower that was in the ISR in the program's previous reply. stays reports whether it is
// still there in the current reply.
func (j *stepJudge) judgeMember(follower int, stays bool) {
	id, limit, state := j.config.Replicas[follower], j.config.LagMax, j.right.Replicas[follower]
	age, byFirstBranch := j.ages(follower)
	const removed = "Your program removed broker %d, which was caught up %d ms before; LAG_MAX is %d."
	const kept = "Your program kept broker %d, which was last caught up %d ms before; LAG_MAX is %d."
	inTime := []string{"stays-in-time"}
	switch {
	case age > limit && j.time-state.LastFetchTime > limit:
		j.add(gen.Step{Rule: "leaves-silent"}, true, stays, kept, id, age, limit)
	case age > limit:
		j.add(gen.Step{Rule: "leaves-behind"}, true, stays, kept, id, age, limit)
	case byFirstBranch < limit:
		j.add(gen.Step{Rule: "stays-in-time"}, j.reachedAt[follower] > 0, !stays, removed, id, age, limit)
	case byFirstBranch == limit && age == limit:
		j.add(gen.Step{Rule: "stays-at-limit", Needs: inTime}, true, !stays, removed, id, age, limit)
	case byFirstBranch > limit && age < limit:
		j.add(gen.Step{Rule: "second-branch", Needs: append(inTime, "leaves-silent")}, true, false, "")
		j.add(gen.Step{Rule: "second-branch", Needs: inTime}, false, !stays,
			"Your program removed broker %d, whose lastCaughtUpTime is %d by the second branch, %d ms before; LAG_MAX is %d.",
			id, state.LastCaughtUpTime, age, limit)
	}
}

// judgeOutsider checks the rules for a follower that was outside the ISR in the program's previous reply. joins reports whether
// it is in the ISR in the current reply.
func (j *stepJudge) judgeOutsider(follower int, joins bool) {
	id, limit, offset := j.config.Replicas[follower], j.config.LagMax, j.command.Offset
	age, byFirstBranch := j.ages(follower)
	hw, hasHW := j.before.numbers[labelHW]
	// A program that wrongly considers the follower late would let it join and remove it again at STATUS, before printing
	// the ISR. The follower's absence therefore says something about joining only if the program keeps the rules in
	// seenOnlyIf.
	seenOnlyIf := []string{"stays-in-time"}
	if byFirstBranch >= limit {
		seenOnlyIf = append(seenOnlyIf, "second-branch")
	}
	switch {
	case j.command.Kind != isr.Fetch || j.command.Follower != follower:
		step := gen.Step{Rule: "no-early-join"}
		if age > limit { // the cases on removing a late follower also show that it comes back
			step.Stage = "3-shrink"
		}
		j.add(step, false, joins, "Your program let broker %d rejoin without a fetch of its own.", id)
	case !hasHW:
	case offset < hw && joins:
		j.add(gen.Step{Rule: "no-early-join"}, false, true, "Your program let broker %d rejoin at offset %d, although the HW was %d.", id, offset, hw)
	case offset < hw:
		j.add(gen.Step{Rule: "no-early-join", Needs: seenOnlyIf}, age < limit, false, "")
	case age > limit:
		j.add(gen.Step{Rule: "leaves-behind", Stage: "5-rejoin"}, false, joins,
			"Your program kept broker %d, which rejoined but was last caught up %d ms before; LAG_MAX is %d.", id, age, limit)
	case age < limit:
		j.add(gen.Step{Rule: "joins-at-hw", Needs: seenOnlyIf}, offset < j.right.LeaderLEO(), !joins,
			"Your program kept out broker %d, which is not late and fetched at offset %d while the HW was %d.", id, offset, hw)
	}
}

func (j *stepJudge) judgeHW() {
	before, now, ok := j.lastTwoValues(labelHW)
	if !ok {
		return
	}
	_, hasInvalidID := j.invalidID(j.now)
	slowest, lowest := j.config.Replicas[isr.Leader], j.right.LeaderLEO()
	for replica, id := range j.config.Replicas {
		if leo := j.right.Replicas[replica].LEO; slices.Contains(j.now.isr, id) && leo < lowest {
			slowest, lowest = id, leo
		}
	}
	j.add(gen.Step{Rule: "hw-never-falls"}, lowest < before, now < before, "Your program's HW fell from %d to %d.", before, now)
	if now < before || j.hadWrongLEO || !j.now.hasISR || hasInvalidID || len(j.now.isr) == 0 {
		return
	}
	stage := ""
	if j.command.Kind != isr.Fetch && lowest > before || len(j.now.isr) < len(j.config.Replicas) {
		stage = "6-high-watermark"
	}
	waits := gen.Step{Rule: "hw-waits", Stage: stage, IsSymptom: j.hadWrongISR}
	rises := gen.Step{Rule: "hw-rises", Stage: stage, IsSymptom: j.hadWrongISR}
	j.add(waits, lowest < j.right.LeaderLEO(), now > max(before, lowest),
		"Your program raised the HW to %d, but broker %d in its ISR has the LEO %d.", now, slowest, lowest)
	j.add(rises, lowest > before, now < lowest,
		"Your program's HW is %d, but every member of its ISR has reached offset %d, so the HW should be %[2]d.", now, lowest)
}

func (j *stepJudge) judgeWrites() {
	if _, hasInvalidID := j.invalidID(j.now); j.now.writable == nil || !j.now.hasISR || hasInvalidID {
		return
	}
	size, does := len(j.now.isr), "refuses"
	if *j.now.writable {
		does = "accepts"
	}
	stage := ""
	// The cases of the first stage always have all replicas in the ISR, so they can already show this violation.
	if size == len(j.config.Replicas) {
		stage = "1-log"
	}
	observed := "Your program %s writes with an ISR of size %d; MIN_ISR is %d."
	if *j.now.writable {
		observed += " If its comparison is right, it may count a member twice."
	}
	isWrong := *j.now.writable != (size >= j.config.MinISR)
	step := gen.Step{Rule: "writable", Stage: stage, IsSymptom: j.hadWrongISR}
	j.add(step, size < j.config.MinISR, isWrong, observed, does, size, j.config.MinISR)
}
