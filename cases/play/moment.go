package play

import (
	"strconv"

	"isrgrade/reference"
)

// Moment is the state of the partition at one point in a trace, in the form that the playground's
// web page needs to draw it. Values that the latest command changed are marked.
type Moment struct {
	Facts   []Fact   `json:"facts"`
	Lanes   []Lane   `json:"lanes"`
	Waiting []string `json:"waiting"`
}

// Fact is one named value of the state, such as the high watermark, with a flag that is set if
// the latest command changed it.
type Fact struct {
	Name    string `json:"name"`
	Value   string `json:"value"`
	Changed bool   `json:"changed"`
}

// Lane describes one broker. The page draws each broker in a strip of its own, with its status and
// its log.
type Lane struct {
	Name   string  `json:"name"`
	Badges []Badge `json:"badges"`
	In     bool    `json:"in"` // whether the broker is in the ISR
	Down   bool    `json:"down"`
	Log    *Log    `json:"log"` // nil if the length of this broker's log is not known
	Facts  []Fact  `json:"facts"`
}

// Badge is a label for a broker's status. Kind selects its style: "lead" for the leader, "in" for a
// member of the ISR, "out" for a non-member or a broker that is down, and "also" for any other status.
type Badge struct {
	Kind string `json:"kind"`
	Text string `json:"text"`
}

// Log describes a broker's log. All three of its numbers are measured in records.
type Log struct {
	End       int64    `json:"end"`
	Committed int64    `json:"committed"` // the records below the broker's own high watermark
	Most      int64    `json:"most"`      // the length of the longest log, to scale the drawing
	Records   []Record `json:"records"`   // nil in tracks that only count records
}

// Record is one record of a log. First marks the first record of its epoch.
type Record struct {
	Name  string `json:"name"`
	Epoch int64  `json:"epoch"`
	First bool   `json:"first"`
	Fate  string `json:"fate"` // "acknowledged", "lost" or ""
}

func newMoment(config *reference.Config, before, now reference.View) *Moment {
	moment := &Moment{Facts: newFacts(before.Facts, now.Facts), Lanes: []Lane{}, Waiting: orEmpty(now.Waiting)}
	maxLEO := int64(0)
	for i := range now.Brokers {
		maxLEO = max(maxLEO, now.Brokers[i].LEO)
	}
	for i := range now.Brokers {
		name := "broker " + strconv.FormatInt(config.Brokers[i], 10)
		lane := newLane(name, &now.Brokers[i], maxLEO)
		lane.Facts = newFacts(factsOf(&before, i), factsOf(&now, i))
		moment.Lanes = append(moment.Lanes, lane)
	}
	return moment
}

func newLane(name string, now *reference.BrokerView, maxLEO int64) Lane {
	return Lane{Name: name, Badges: badges(now), In: now.InISR, Down: now.Down, Log: newLog(now, maxLEO)}
}

// factsOf returns the named values of a broker. They begin with its log end offset (LEO) if that is known, and with its
// own HW if the partition has no single one.
func factsOf(view *reference.View, index int) []reference.Fact {
	broker := &view.Brokers[index]
	var facts []reference.Fact
	if broker.LEO != reference.Missing {
		facts = append(facts, reference.Fact{Name: reference.LabelLEO, Value: strconv.FormatInt(broker.LEO, 10)})
	}
	if _, isShared := lookUpFact(view.Facts, reference.LabelHW); !isShared {
		facts = append(facts, reference.Fact{Name: reference.LabelHW, Value: strconv.FormatInt(broker.HW, 10)})
	}
	return append(facts, broker.Facts...)
}

func badges(now *reference.BrokerView) []Badge {
	all := []Badge{}
	if now.Leads {
		all = append(all, Badge{"lead", "L leader"})
	}
	if now.InISR {
		all = append(all, Badge{"in", "✓ in the ISR"})
	} else {
		all = append(all, Badge{"out", "× out of the ISR"})
	}
	if now.Down {
		all = append(all, Badge{"out", "down"})
	}
	if now.Also != "" { // a further status, such as "fenced"
		all = append(all, Badge{"also", now.Also})
	}
	return all
}

func newLog(now *reference.BrokerView, maxLEO int64) *Log {
	if now.LEO == reference.Missing {
		return nil
	}
	log := &Log{End: now.LEO, Committed: max(0, now.HW), Most: maxLEO}
	for i, entry := range now.Log {
		first := i == 0 || now.Log[i-1].Epoch != entry.Epoch
		log.Records = append(log.Records, Record{entry.Name, entry.Epoch, first, entry.Fate})
	}
	return log
}

func newFacts(before, now []reference.Fact) []Fact {
	previous := map[string]string{}
	for _, fact := range before {
		previous[fact.Name] = fact.Value
	}
	all := make([]Fact, len(now))
	for i, fact := range now {
		old, known := previous[fact.Name]
		all[i] = Fact{fact.Name, fact.Value, known && old != fact.Value}
	}
	return all
}
