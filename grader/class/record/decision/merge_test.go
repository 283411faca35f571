package decision

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"isrgrade/grader/class/record/students"
)

// state returns ada's decision and, if she is listed, the text of that entry.
func (t *team) state(name string) (decision, listed string) {
	present := Fold(t.folder(name).Log)
	return present.Commands["ada"].inWords(0), present.DescribeConflicts("ada", 0)
}

func TestTheRuleForMergingCommands(t *testing.T) {
	const conflict = "a points 85; b points 70; m merge a; m merge b"
	for _, test := range []struct{ rule, steps, want, listed string }{
		{"only the other has decided", "a points 85; m merge a", "score set to 85", ""},
		{"only the merged folder has", "m points 85; m merge a", "score set to 85", ""},
		{"an undo applies", "m deduct 10; a merge m; a undo; m merge a", "no decision", ""},
		{"an old copy brings nothing back", "m deduct 10; a merge m; m undo; m merge a", "no decision", ""},
		{"a new folder removes nothing", "a points 85; m merge a; m merge b", "score set to 85", ""},
		{"a later change applies", "a points 85; m merge a; a points 90; m merge a", "score set to 90", ""},
		{"both have decided", conflict, "score set to 85", "score set to 85 here, but score set to 70 in b"},
		{"one has undone", "m deduct 10; a merge m; m undo; a deduct 5; m merge a", "no decision", "no decision here, but 5 points deducted in a"},
		{"the notes differ", "m note late; a note sick; m merge a", `accepted ("late")`, `accepted ("late") here, but accepted ("sick") in a`},
		{"equal decisions are no conflict", "m points 85; a points 85; a accept; m merge a", "score set to 85", ""},
		{"every other decision is listed", conflict + "; c points 60; m merge c", "score set to 85", "score set to 85 here, but score set to 70 in b, but score set to 60 in c"},
		{"an equal third one ends nothing", conflict + "; c points 85; m merge c", "score set to 85", "score set to 85 here, but score set to 70 in b"},
		{"the next command ends a conflict", conflict + "; m accept; m merge b", "score set to 85", ""},
		{"so does one in a copy", conflict + "; b merge m; b points 75; m merge b", "score set to 75", ""},
		{"or giving way", conflict + "; b points 85; m merge b", "score set to 85", ""},
		{"a copy shows the conflict too", conflict + "; c merge m; m2 merge c; m merge m2", "score set to 85", "score set to 85 here, but score set to 70 in b"},
		{
			"a conflict stays if two copies have gone on without ending it",
			conflict + "; c merge m; d points 85; m merge d; e points 85; c merge e; m merge c",
			"score set to 85", "score set to 85 here, but score set to 70 in b",
		},
		{"a decision that was replaced is no conflict", "m points 85; b points 70; b merge m; m points 90; m merge b", "score set to 90", "score set to 90 here, but score set to 70 in b"},
	} {
		if got, listed := newTeam().do(test.steps).state("m"); got != test.want || listed != test.listed {
			t.Errorf("%s: the decision is %s, and the entry %q; want %s and %q", test.rule, got, listed, test.want, test.listed)
		}
	}
}

// In the model, a folder has a set of steps and a decision. It knows nothing of how a log stores them.
func TestMergingAnyHistoryOfCopies(t *testing.T) {
	names, flags := []string{"a", "b", "c", "m"}, []string{"points 85", "points 70", "deduct 10", "program b.py", "note late", "note", "accept", "undo"}
	for seed := range uint64(150) {
		random, copies, history := rand.New(rand.NewPCG(seed, 80)), newTeam(), "m accept"
		copies.do(history)
		seen := map[string]map[int]bool{"a": {}, "b": {}, "c": {}, "m": {-1: true}}
		for step := range 14 {
			own, other := names[random.IntN(len(names))], names[random.IntN(len(names))]
			if own == other || random.IntN(2) == 0 {
				history += "; " + own + " " + flags[random.IntN(len(flags))]
				copies.do(history[strings.LastIndex(history, ";")+1:])
				if _, listed := copies.state(own); listed != "" {
					t.Fatalf("after %s, the list still has %s", history, listed)
				}
				seen[own][step] = true
				continue
			}
			history += "; " + own + " merge " + other
			if problem := checkMerge(copies, own, other, isSubset(seen[own], seen[other]), isSubset(seen[other], seen[own])); problem != "" {
				t.Fatalf("after %s: %s", history, problem)
			}
			maps.Copy(seen[own], seen[other])
		}
		first, firstListed := newTeam().do(history + "; m merge a; m merge b").state("m")
		second, secondListed := newTeam().do(history + "; m merge b; m merge a").state("m")
		if hasSameEffect(first, second) || firstListed != "" && secondListed != "" {
			continue
		}
		t.Errorf("after %s, the order of a and b gives %s (%s) or %s (%s)", history, first, firstListed, second, secondListed)
	}
}

func isSubset(a, b map[int]bool) bool {
	for step := range a {
		if !b[step] {
			return false
		}
	}
	return true
}

func hasSameEffect(a, b string) bool {
	return strings.Replace(a, "accepted", "no decision", 1) == strings.Replace(b, "accepted", "no decision", 1)
}

// checkMerge merges other into own twice, and says which rule that breaks.
func checkMerge(copies *team, own, other string, isBehind, isAhead bool) string {
	before, listedBefore := copies.state(own)
	theirs, theirsListed := copies.state(other)
	after, listed := copies.do(own + " merge " + other).state(own)
	log := encoded(copies.folder(own).Log)
	switch {
	case encoded(copies.do(own+" merge "+other).folder(own).Log) != log:
		return "merging again changes the log"
	case isAhead && (after != before || listed != listedBefore):
		return "a folder without new records changes something"
	case isAhead:
	case isBehind && (after != theirs || (listed == "") != (theirsListed == "")):
		return fmt.Sprintf("only the other has new records, but the result is %s (%s)", after, listed)
	case isBehind:
	case after != before:
		return "both have new records, and the merged folder's decision is lost"
	case !hasSameEffect(before, theirs) && !(strings.Contains(listed, before+" here") && strings.Contains(listed, "but "+theirs+" in")):
		return fmt.Sprintf("the entry %q does not have both decisions", listed)
	case hasSameEffect(before, theirs) && listed != "" && listedBefore+theirsListed == "":
		return "equal decisions are listed"
	}
	return ""
}

func TestAMergeFindsAStudentUnderAnotherID(t *testing.T) {
	copies := newTeam().do("m deduct 10; a merge m; a undo")
	copies.folder("m").Add(Record{Kind: Moved, Student: students.Student{ID: "501"}, FormerID: "ada"})
	if present := Fold(copies.do("m merge a").folder("m").Log); len(present.Commands) > 0 || len(present.History["501"]) != 2 {
		t.Errorf("the commands are %v, and the histories %v", present.Commands, present.History)
	}
}
