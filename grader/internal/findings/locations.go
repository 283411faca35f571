package findings

import (
	"slices"
	"strconv"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// completeFix returns the edits of the source that make every visible case pass: a single edit, or two that are needed
// together. The result is empty if the search for the faulty line found no such fix.
func (b builder) completeFix() []result.Location {
	return slices.DeleteFunc(slices.Clone(b.Locations), func(l result.Location) bool { return !l.FixesAll() })
}

// isLanguageMisuse reports whether a single edit makes every visible case pass, and that edit corrects a misuse of the
// programming language rather than a misunderstood rule of the exercise. Examples are a missing global declaration, and a
// loop that modifies a copy of each element.
func (b builder) isLanguageMisuse() bool {
	edits := b.completeFix()
	if len(edits) != 1 {
		return false
	}
	subject := edits[0].Subject
	return edits[0].Change == result.ChangeGlobal || subject == result.SubjectLoop || subject == result.SubjectDeclaration
}

// FoundBySearch returns the findings of the result early, in their order, with the source lines of the result final,
// in which the search for the faulty line has ended. Unlike [Of], it lets no line change a finding, because the student
// has already read them. The remarks have the lines that belong to no finding.
func FoundBySearch(early, final result.Result) Report {
	all, b := List(early), builder{Result: final}
	// The first finding that a report shows must be the first here, even if a minor one precedes it.
	all = withFirst(all, slices.IndexFunc(all, func(f Finding) bool { return !f.IsMinor }))
	b.assignLocations(all)
	b.describeLocations(all)
	return Report{Findings: all, Remarks: b.otherWarnings(all)}
}

// assignLocations gives each source line to the first finding that it may belong to, if there is one.
func (b builder) assignLocations(all []Finding) {
	for _, l := range b.Locations {
		if at := b.ownerOf(all, l); at >= 0 {
			all[at].Locations = append(all[at].Locations, l)
		}
	}
}

// ownerOf returns the position of the finding under which a line stands, or -1. A line that an edit has found stands
// only under an example that the edit corrects.
func (b builder) ownerOf(all []Finding, l result.Location) int {
	if at := indexOf(all, l.Fault); at >= 0 {
		return at
	}
	overlooked := b.Hints.OverlookedBy(l)
	others := lists.Filter(all, func(f Finding) bool { return !f.IsMinor && !f.IsAmong(overlooked) })
	hasPartner := func(f Finding) bool { return l.Joint && len(f.Locations) > 0 && f.Locations[0].Joint }
	if at := slices.IndexFunc(all, hasPartner); at >= 0 {
		return at
	}
	return slices.IndexFunc(all, func(f Finding) bool {
		switch {
		case l.Evidence == result.EvidenceCrash && l.Message == "":
			return f.Example != nil && f.Example.endsBadly()
		case l.Evidence == result.EvidenceCrash && f.Kind == Crash:
			return true
		case !l.IsEdit(): // a warning may be about any fault
			return len(all) == 1 || !f.IsMinor && f.Kind != Output && (len(others) == 1 || f.Is(Flaky, Unexplained))
		case f.IsMinor || f.IsAmong(overlooked):
			return false
		case l.Scope != nil:
			isVisibleCase := f.Example != nil && f.Example.Case != nil && !f.Example.Case.Hidden
			return isVisibleCase && slices.Contains(l.Scope.Stages, f.Example.Case.Stage)
		}
		return l.FixesAll()
	})
}

// describeLocations puts the findings' source lines into words.
func (b builder) describeLocations(all []Finding) {
	for i := range all {
		if all[i].Locations != nil {
			b.addLines(&all[i], i == 0)
		}
	}
}

func (b builder) addLines(f *Finding, isFirst bool) {
	example := f.ExampleName()
	if isFirst && f.Example != nil { // a short report omits the examples of the others
		example = "this example"
	}
	var confirmed, suspected Place
	confirmed.IsConfirmed = true
	for _, l := range f.Locations {
		f.Lines = append(f.Lines, wording.LocationNotes(b.Result, l, example)...)
		// An edit that only makes a rule hold might damage a correct line, and an earlier fault could hide that damage.
		isWeak := !isFirst && (f.Kind == Rule || f.Likely) && l.Scope != nil && len(l.Scope.Stages) == 0
		place := &suspected
		if wording.IsConfirmed(l) && !isWeak {
			place = &confirmed
		}
		place.Lines = append(place.Lines, l.File+":"+strconv.Itoa(l.Line))
	}
	f.Places = lists.Filter([]Place{confirmed, suspected}, func(p Place) bool { return p.Lines != nil })
}

// ExampleName returns the words for the finding's example in a text that does not show it.
func (f Finding) ExampleName() string {
	if f.Name == "" {
		return "one mistake"
	}
	return "the example of " + textfmt.Visible(f.Name)
}
