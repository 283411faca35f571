package decision

import (
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// parts is what the manual says that a student's decision is. The numbers are of 100 points, and -1 means unset.
type parts struct {
	points, deduction result.Points
	program, note     string
}

func partsOf(a Adjustment) parts {
	p := parts{-1, -1, a.Program, a.Note}
	if a = a.In(result.Total(result.Hundred)); a.Points != nil {
		p.points = *a.Points
	}
	if a.Deduct != nil {
		p.deduction = *a.Deduct
	}
	return p
}

// drawCall returns the record of a call of "isrgrade decide" with any flags, and applies those flags to want.
func drawCall(r *rapid.T, want *parts) (call Record) {
	// Each call may be typed in another total, and twentieths are exact in all of these.
	total := result.Hundred / rapid.SampledFrom([]result.Points{1, 2, 5}).Draw(r, "100 / total")
	twentieths := result.Points(rapid.IntRange(1, 20).Draw(r, "twentieths"))
	typed, ofHundred := total*twentieths/20, result.Hundred*twentieths/20
	set := &call.Adjustment
	switch rapid.SampledFrom([]string{"", "points", "deduct", "accept"}).Draw(r, "flag") {
	case "points":
		set.Points, want.points, want.deduction = &typed, ofHundred, -1
	case "deduct":
		set.Deduct, want.points, want.deduction = &typed, -1, ofHundred
	case "accept":
		set.Reviewed = true
	}
	*set = set.Of(result.Total(total))
	if set.Program = rapid.SampledFrom([]string{"", "a.c", "b.c"}).Draw(r, "--program"); set.Program != "" {
		want.program = set.Program
	}
	if rapid.Bool().Draw(r, "has --note") {
		set.Note = rapid.SampledFrom([]string{"", "late", "by hand"}).Draw(r, "--note")
		call.ClearsNote, want.note = set.Note == "", set.Note
	}
	return call
}

func TestADecisionChangesOnlyThePartsThatItNames(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		want := map[string]*parts{"ada": new(partsOf(Adjustment{})), "ben": new(partsOf(Adjustment{}))}
		var log []Record
		for range rapid.IntRange(2, 8).Draw(r, "calls") {
			id := rapid.SampledFrom([]string{"ada", "ben"}).Draw(r, "student")
			call := drawCall(r, want[id])
			call.Student = students.Student{ID: id}
			log = append(log, call.As(Commanded, Stamp{}))
			for id, want := range want {
				if got := partsOf(Fold(log).Commands[id].Adjustment); got != *want {
					r.Fatalf("the decision about %s is %+v, want %+v", id, got, *want)
				}
			}
		}
	})
}
