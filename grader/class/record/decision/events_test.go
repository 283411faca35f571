package decision

import (
	"cmp"
)

var (
	accept   = Adjustment{Reviewed: true}
	deduct10 = Adjustment{Deduct: points("10")}
	give85   = Adjustment{Points: points("85")}
	choose   = Adjustment{Program: "b.c"}
	note     = Adjustment{Note: "a"}
)

// An adasFolder holds the decisions about one student, and the inputs of the next run.
type adasFolder struct {
	Store
	run Snapshot
	now Facts
}

// An event is one thing that Ada or her instructor does during the term.
type event func(*adasFolder)

// folderAfter returns a new folder in which the events have happened in order. At first, Ada's files are "1" and
// earn 0 points.
func folderAfter(history ...event) *adasFolder {
	f := &adasFolder{
		Store: Store{}.Clone(),
		now:   Facts{Files: "1", Score: "0", Entries: []string{KeyZero}},
	}
	for _, happen := range history {
		happen(f)
	}
	return f
}

func resubmit(f *adasFolder) { f.now.Files = "2" }
func rescore(f *adasFolder)  { f.now.Score = "50" }

func batch(f *adasFolder) {
	f.run.Facts = map[string]Facts{"ada": f.now}
	f.Store = f.After(f.run)
}

// record adds a record to the log. It is about Ada unless it has another id.
func record(r Record) event {
	r.Student.ID = cmp.Or(r.Student.ID, "ada")
	return func(f *adasFolder) { f.Add(r) }
}

func decide(o Adjustment) event {
	return func(f *adasFolder) {
		facts := f.CommandFacts("ada", f.now, o, false /* undoes */)
		record(Record{Kind: Commanded, Adjustment: o, Facts: facts, Pending: o.Program != ""})(f)
	}
}
