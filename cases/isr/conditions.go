package isr

import (
	"slices"
	"strconv"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference/isr" // the track's rules
)

// conditions returns the properties of a trace on which a program's failures may depend, each with
// the programming errors that usually cause such failures. The grader reports the matching condition
// that holds for the fewest traces, and the earlier one in case of a tie.
func conditions() []gen.Condition {
	return slices.Concat(numberConditions(), idConditions(), followerConditions(), eventConditions())
}

// condition returns a [gen.Condition], a property of a trace that may explain when a program fails.
func condition(id, text string, holds func(*cases.Trace) bool, causes ...gen.Slip) gen.Condition {
	return gen.Condition{ID: id, Text: text, Holds: holds, Slips: causes}
}

// cause returns a programming error that often causes failures under a condition. It applies to the given languages, or to
// all if none is given. A report takes the first cause that applies to the student's language, and prints it as a hint if it
// is phrased as a question. Among such questions, those for a particular language must therefore be listed before the
// general one.
func cause(text string, languages ...string) gen.Slip {
	return gen.Slip{Text: text, Languages: languages}
}

// asText is the first sentence of the hints for programs that compare numbers as strings.
const asText = `As text, "10" comes before "9". `

func numberConditions() []gen.Condition {
	return []gen.Condition{
		condition("offsets-differ-in-digits", "offsets differ in their number of digits", ever(digitsDiffer),
			cause(asText+"Do you call `sort()` without a compare function, or compare strings from `split()`?", "JavaScript"),
			cause(asText+"Do you compare or sort offsets from `split()` without `int()`?", "Python"),
			cause(asText+"Do you compare or sort offsets as text, not as numbers?")),
		condition("offset-above-127", "an offset is above 127", ever(func(e event) bool { return e.after.LeaderLEO() > 127 }),
			cause("`==` and `!=` on two `Long` objects compare the objects, not the numbers. Do you compare offsets that way, and not with `equals`?", "Java"),
			cause("`is` compares objects, not numbers. Do you compare offsets with `is` where you need `==`?", "Python"),
			cause("Offsets need 64 bits. Do you keep one in a type of 8 bits, or start a minimum at a constant that is too small?")),
		condition("fetch-at-zero", "a follower fetches at offset 0", ever(func(e event) bool { return e.Kind == isr.Fetch && e.Offset == 0 }),
			cause("Check whether 0 also stands for a missing value."), cause("In a condition, 0 counts as false.", "Python", "JavaScript", "C", "C++", "PHP", "Perl")),
	}
}

func idConditions() []gen.Condition {
	onIDs := func(test func([]int64) bool) func(*cases.Trace) bool {
		return func(trace *cases.Trace) bool { return test(trace.Config.Brokers) }
	}
	return []gen.Condition{
		condition("id-above-127", "a broker id is above 127", onIDs(func(ids []int64) bool { return slices.Max(ids) > 127 }),
			cause("`==` and `!=` on two `Integer` or `Long` objects compare the objects, not the numbers. Do you compare ids that way, and not with `equals`?", "Java"),
			cause("`is` compares objects, not numbers. Do you compare ids with `is` where you need `==`?", "Python"),
			cause("A broker id can be large. Do you keep it in a type of 8 bits, or use it as an index into a small array?")),
		condition("id-of-two-digits", "a broker id has two or more digits", onIDs(func(ids []int64) bool { return slices.Max(ids) > 9 }),
			cause("An id can have many digits. Do you read only one character, sort ids as text, or use an id as an index into a small array?")),
		condition("id-zero", "a broker id is 0", onIDs(func(ids []int64) bool { return slices.Contains(ids, 0) }),
			cause("Check whether 0 also stands for a missing value.")),
		condition("leader-not-lowest", "the leader does not have the lowest id", onIDs(func(ids []int64) bool { return ids[0] != slices.Min(ids) }),
			cause("The leader is the first replica in the list. Sorting the ids, or keeping them in an ordered set or map, loses that.")),
		condition("ids-not-1-2-3", "the broker ids are not 1, 2, 3 and so on, in this order", onIDs(func(ids []int64) bool {
			return ids[0] != 1 || !slices.IsSorted(ids) || ids[len(ids)-1] != int64(len(ids))
		}),
			cause("Check whether an id is used as a position in a list, or a position as an id."),
			cause("In JavaScript, `in` tests an array's indexes, not its values.", "JavaScript")),
	}
}

func followerConditions() []gen.Condition {
	sharedState := []gen.Slip{
		cause("Check whether the followers share a variable or an object, or a loop handles only one of them."),
		cause("A static field is shared by all objects.", "Java", "C++", "C#"),
		cause("In Python, [x] * n, dict.fromkeys and class attributes share one object.", "Python"),
		cause("In JavaScript, fill() shares one object, and Math.min needs ... before an array.", "JavaScript"),
	}
	return []gen.Condition{
		condition("two-leave-at-once", "two followers should leave the ISR at one STATUS", ever(func(e event) bool { return e.before.ISRSize()-e.after.ISRSize() > 1 }),
			cause("Check whether the loop ends after one removal, or removes from the list that it loops over.")),
		condition("outsider-before-member", "a follower that should be outside the ISR is listed before a member", ever(outsiderBeforeMember),
			cause("Check whether a loop has break or return where it needs continue, or a position in the ISR is used for the list of replicas.")),
		condition("slowest-not-last", "the slowest member of the ISR is not the last one listed", ever(slowestIsNotLast),
			cause("Check whether the loop for the minimum overwrites its result, so that the last member decides.")),
		condition("slowest-is-last", "the slowest member of the ISR is the last replica listed", ever(slowestIsLast),
			cause("Check whether a loop over the replicas ends one too early.")),
		condition("later-follower-fetches", "a follower other than the first fetches", ever(func(e event) bool { return e.Kind == isr.Fetch && e.Follower > isr.Leader+1 }), sharedState...),
		condition("three-followers", "there are three or more followers", func(t *cases.Trace) bool { return len(t.Config.Brokers) > 3 },
			cause("Check whether an array, a loop or the reading of the header assumes three replicas.")),
		condition("two-followers", "there are two or more followers", func(t *cases.Trace) bool { return len(t.Config.Brokers) > 2 }, sharedState...),
	}
}

// eventConditions returns the conditions on what happens during a trace, such as a follower leaving the ISR. Their texts say
// that something "should" happen, because they describe a correct program. The example trace that a report shows with the
// condition may be one in which the student's program fails to do it.
func eventConditions() []gen.Condition {
	hwNotStored := []gen.Slip{
		cause("Check whether the new HW is stored, and not only computed or printed."),
		cause("In Go, := declares a new variable, and a method with a value receiver changes a copy.", "Go"),
		cause("A second declaration of the same name hides the first.", "Rust", "JavaScript", "Java", "C", "C++"),
	}
	return []gen.Condition{
		condition("follower-rejoins", "a follower should rejoin the ISR", ever(func(e event) bool { return e.after.ISRSize() > e.before.ISRSize() }),
			cause("Check the test for rejoining, and what else changes when a follower is added.")),
		condition("hw-jumps-at-check", "the HW should rise at a STATUS, because a follower leaves", ever(func(e event) bool { return e.Kind == isr.Status && e.after.HW > e.before.HW }), hwNotStored...),
		condition("offset-goes-back", "a follower fetches at a lower offset than before", ever(func(e event) bool { return e.Kind == isr.Fetch && e.Offset < e.before.Replicas[e.Follower].LEO }),
			cause("A follower's LEO goes back with its offset, but the HW does not.")),
		condition("writes-refused", "writes should be refused", ever(func(e event) bool { return e.after.ISRSize() < e.config.MinISR }),
			cause("Check how the minimum size is read and compared, and what else depends on it.")),
		condition("leader-alone", "the leader should be alone in the ISR", ever(func(e event) bool { return e.after.ISRSize() == 1 }),
			cause("Check what your minimum is when the ISR has no follower.")),
		condition("follower-leaves", "a follower should leave the ISR", ever(func(e event) bool { return e.after.ISRSize() < e.before.ISRSize() }),
			cause("Check whether the removal changes a copy, and what still counts the removed follower.")),
		condition("hw-rises", "the HW should rise", ever(func(e event) bool { return e.after.HW > e.before.HW }), hwNotStored...),
		condition("member-fetches", "a member of the ISR fetches", ever(func(e event) bool { return e.Kind == isr.Fetch && e.before.Replicas[e.Follower].InISR }),
			cause("Check whether a fetch changes a copy of the follower, or adds a member to the ISR again.")),
	}
}

// An event is one command of a trace, with the state of a correct program before and after it.
type event struct {
	isr.Command
	config        *isr.Config
	before, after *isr.State
}

// ever turns a predicate on events into a predicate on traces. The result runs the correct rules on a trace, and reports
// whether test holds for at least one of its commands.
func ever(test func(event) bool) func(*cases.Trace) bool {
	return func(trace *cases.Trace) bool {
		rules, config := isr.CorrectRules(), isr.ReadConfig(&trace.Config)
		state := rules.Begin(&config)
		var reply isr.Reply
		return slices.ContainsFunc(isr.AllFromGeneric(trace.Commands()), func(command isr.Command) bool {
			before := state.Clone()
			rules.Step(&config, &state, command, &reply)
			return test(event{command, &config, &before, &state})
		})
	}
}

// digitsDiffer reports whether the HW or some replica's LEO has fewer digits than the leader's LEO. Comparing such offsets
// as strings can give the wrong order. An offset of 0 is ignored, because it is the smallest as a string too.
func digitsDiffer(e event) bool {
	isShorter := func(n int64) bool {
		return n > 0 && len(strconv.FormatInt(n, 10)) < len(strconv.FormatInt(e.after.LeaderLEO(), 10))
	}
	return isShorter(e.before.HW) || slices.ContainsFunc(e.after.Replicas, func(r isr.Replica) bool { return isShorter(r.LEO) })
}

func isMember(r isr.Replica) bool { return r.InISR }

// outsiderBeforeMember reports whether the header lists a replica outside the ISR before a member of the ISR. If the ISR has
// n members, that is so exactly when some member is not among the first n replicas.
func outsiderBeforeMember(e event) bool {
	return slices.ContainsFunc(e.after.Replicas[e.after.ISRSize():], isMember)
}

// memberLEOs returns the LEOs of the members of the ISR, the leader's first.
func memberLEOs(s *isr.State) (leos []int64) {
	for _, r := range s.Replicas {
		if r.InISR {
			leos = append(leos, r.LEO)
		}
	}
	return leos
}

func slowestIsNotLast(e event) bool {
	leos := memberLEOs(e.after)
	return slices.Min(leos) < leos[len(leos)-1]
}

func slowestIsLast(e event) bool {
	leos := memberLEOs(e.after)
	last := len(leos) - 1
	return last > 0 && e.after.Replicas[len(e.after.Replicas)-1].InISR && leos[last] < slices.Min(leos[:last])
}
