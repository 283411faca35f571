package play

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
)

// Address returns the URL that opens a trace in the playground with the given mistakes
// enabled. page is the playground's own URL, such as "play.html".
func Address(page, track, trace string, mistakes ...string) string {
	var fragment strings.Builder
	fragment.WriteString("track=" + url.QueryEscape(track))
	separator := "&mistakes="
	for _, id := range mistakes {
		fragment.WriteString(separator + url.QueryEscape(id))
		separator = ","
	}
	return page + "#" + fragment.String() + "&trace=" + url.QueryEscape(trace)
}

// A Link holds what a report passes to the playground of a program's run on a trace.
type Link struct {
	Input   string
	Printed []string // the program's output
	// OmitsExtraLines is set if the program also prints lines that are no replies, and Printed is without them.
	OmitsExtraLines bool
	// Step is the position, from 1, of the command with the wrong reply, or 0. Expected and Actual are the lines that
	// the report compares there.
	Step             int
	Expected, Actual []string
	Verdict          string   // in words; "" if the program ended normally
	Mistakes         []string // the names of the report's mistakes, the likeliest cause first
}

// Address returns the URL that opens the run in the playground. It turns on only those of the report's mistakes that
// together print what the program printed, so that the playground cannot contradict the report.
func (r Link) Address(page string, track *cases.Track) string {
	address := Address(page, track.ID, r.Input, r.matchingMistakes(track)...)
	if r.Step > 0 {
		address += "&step=" + strconv.Itoa(r.Step)
	}
	// The key "verdict" is there even if it is empty, and tells the page that the link is a report's.
	report := url.Values{"verdict": {r.Verdict}, "printed": r.Printed, "expected": r.Expected, "actual": r.Actual}
	if r.OmitsExtraLines {
		report.Set("extra", "omitted")
	}
	return address + "&" + report.Encode()
}

// maxCombined limits the mistakes whose combinations are all tried.
const maxCombined = 8

// matchingMistakes returns some of r.Mistakes that together print r.Printed, of which none can be left out. It returns
// nil if there are no such mistakes.
func (r Link) matchingMistakes(track *cases.Track) []string {
	trace, err := track.Parse("trace", []byte(r.Input))
	if err != nil {
		return nil
	}
	// Each bit of chosen stands for a mistake, so every set is tried after its subsets.
	for chosen := range 1 << min(len(r.Mistakes), maxCombined) {
		var names []string
		for i, name := range r.Mistakes {
			if chosen>>i&1 == 1 {
				names = append(names, name)
			}
		}
		mutations, err := track.ParseMutations(names...)
		if err == nil && slices.Equal(outputWith(trace, mutations...), r.Printed) {
			return names
		}
	}
	return nil
}
