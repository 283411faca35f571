package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Summary tells a student what to do next.
type Summary struct {
	// Next says what to fix first, or that nothing is left to fix.
	Next string
	// Places names the source lines of that finding, or else those of a later one.
	Places []string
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
		if risk.ID == result.RiskCourseTest && r.Score < r.MaxScore {
			// The program fails ordinary cases too, so this risk would tell the student nothing new.
			continue
		}
		s.Risks = append(s.Risks, "Risk: "+risk.Text)
	}
	switch {
	case wording.IsAbsent(r):
		s.Next = "There is no submission. Your instructor has set the points."
	case r.Verdict == result.JudgeError:
		s.Next = "The grader failed, so this is no grade: " + r.Error
	case len(all) > 0 && all[0].isNext:
		s.Next, s.Places = completeStages(r)+"Next: "+summaryName(all[0]), firstPlaces(all)
	case len(all) > 0:
		s.Next, s.Places = "Fix first: "+summaryName(all[0]), firstPlaces(all)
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

// completeStages returns a sentence on the stages before the first that fails, or "".
func completeStages(r result.Result) string {
	complete := slices.IndexFunc(r.Stages, func(stage result.StageResult) bool { return stage.Passed < stage.Cases })
	if complete < 1 {
		return ""
	}
	return wording.Plural(complete, "stage is", "stages are") + " complete. "
}

// summaryName returns a finding as the summary names it.
func summaryName(f Finding) string {
	title := cmp.Or(f.short, f.Title)
	if rest, found := strings.CutPrefix(title, "Your "); found {
		title = "your " + rest
	}
	return f.withName(title)
}

// firstPlaces returns the places of the first finding that has any. Those of a later finding get other words,
// because a heading such as "Where it is wrong" would seem to belong to the sentence above it.
func firstPlaces(all []Finding) []string {
	at := slices.IndexFunc(all, func(f Finding) bool { return len(f.Places) > 0 })
	if at <= 0 {
		return all[0].Places
	}
	place := strings.NewReplacer(wording.ConfirmedTitle+":", "at", wording.SuspectedTitle+":", "perhaps at").Replace(all[at].Places[0])
	return []string{"Fix later: " + all[at].withName("a different fault") + ", " + place}
}
