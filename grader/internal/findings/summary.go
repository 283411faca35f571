package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// Summary tells a student what to do next.
type Summary struct {
	// Next says what to fix first, or that nothing is left to fix.
	Next string
	// Places names the source lines of the finding to fix first, or says how to find an input for it.
	Places []string
	// Later has an entry for each further finding, with its name and its line.
	Later []string
	// Risks lists the reasons why the course "Build Kafka" may reject the program.
	Risks []string
	// Done is set if every case passed and there is no risk in submitting the program.
	Done bool
}

// Summarize returns the summary of a result and its findings. The argument praise is added for a program
// that is done.
func Summarize(r result.Result, all []Finding, praise string) Summary {
	var s Summary
	for _, risk := range r.Risks {
		if risk.ID == result.RiskCourseTest && r.Score-r.RestoredPoints() < r.MaxScore {
			// This risk says that the program fails one of the online course's own tests. That is no news to a student whose
			// program also fails our cases.
			continue
		}
		s.Risks = append(s.Risks, risk.Text)
	}
	for i, f := range all {
		if i > 0 {
			s.Later = append(s.Later, LaterEntry(f))
			continue
		}
		for _, place := range f.Places {
			s.Places = append(s.Places, place.String())
		}
	}
	if failsOnlyUnseen(r, all) {
		command := suggest.Example("check --track %s --random 200 FILE", r.Track)
		s.Places = append(s.Places, "To find an input that fails, try random cases: "+command)
	}
	switch {
	case wording.IsAbsent(r):
		s.Next = "There is no submission. Your instructor has set the points."
	case r.Verdict == result.JudgeError:
		s.Next = "The grader failed, so this is no grade: " + r.Error
	case len(all) > 0 && all[0].Kind == NextStage:
		s.Next = completeStages(r) + "Next: " + summaryName(all[0])
	case len(all) > 0:
		s.Next = "Fix first: " + summaryName(all[0])
	case r.NextStage == "hidden":
		s.Next = "The program passes every visible case, but not every hidden one."
	case r.Verdict != result.Accepted:
		s.Next = "Fix first: the failed cases of " + cmp.Or(r.NextStage, "this check")
	case r.OtherTrack != "":
		s.Next = fmt.Sprintf("Every case of the exercise %s passed, but the program has commands of %[2]s. To check those, add --track %[2]s.", r.Track, r.OtherTrack)
	case len(r.Risks) > 0 && r.IsSelection:
		s.Next = "Every case that was run passed, but the course may still reject the program."
	case len(r.Risks) > 0:
		s.Next = "Every case passed here, but the course may still reject the program."
	case r.NotRun == 0 && !r.IsSelection && len(r.Stages) > 1:
		s.Next, s.Done = strings.TrimSpace("Every case passed. "+praise), true
	default:
		s.Next, s.Done = "Every case that was run passed.", true
	}
	return s
}

// failsOnlyUnseen reports whether a program fails only hidden cases, and the first finding has no input to try.
func failsOnlyUnseen(r result.Result, all []Finding) bool {
	hasInput := len(all) > 0 && all[0].Example != nil && len(all[0].Example.Input) > 0
	return !hasInput && r.FailedHiddenCase() && result.WithoutHiddenCases(r).Verdict == result.Accepted
}

// completeStages returns a sentence such as "2 stages are complete. ", which counts the stages before the first one that
// fails. It returns "" if the first stage fails, or none does.
func completeStages(r result.Result) string {
	complete := slices.IndexFunc(r.Stages, func(stage result.StageResult) bool { return stage.Passed < stage.Cases })
	if complete < 1 {
		return ""
	}
	return textfmt.Plural(complete, "stage is", "stages are") + " complete. "
}

// summaryName returns the words for a finding that follow "Fix first:" or "Next:" in the summary: its title, shortened if
// possible, and the id of its mistake or rule.
func summaryName(f Finding) string {
	return f.withName(cmp.Or(f.short, f.Title))
}

// LaterEntry returns the words with which a summary lists a further finding: its name, and its line if it has one.
func LaterEntry(f Finding) string {
	entry := f.withName(f.Title)
	if f.Kind == NextStage {
		entry = "stage " + summaryName(f)
	}
	if len(f.Places) == 0 {
		return entry
	}
	place := f.Places[0]
	switch {
	case f.Kind != Crash:
	case f.Locations[0].IsEdit(): // The program may crash on another line than the one that has the cause.
		return entry + ", " + place.inSentence("because of ")
	case f.Locations[0].Evidence == result.EvidenceCrash:
		place.IsConfirmed = true
	}
	return entry + ", " + place.inSentence("at ")
}

// LaterPlace returns a sentence on the first source line of a further finding, for a summary that does not list them. It
// returns "" if there is none, or if the first finding has a line.
func LaterPlace(all []Finding) string {
	at := slices.IndexFunc(all, func(f Finding) bool { return len(f.Places) > 0 && f.rank != consequence })
	if at <= 0 {
		return ""
	}
	return "Fix later: " + LaterEntry(all[at])
}
