package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// Summary tells a student what to do next.
type Summary struct {
	Next  string   // what to fix first, or that nothing is left to fix
	Place string   // the line to look at, as a sentence; "" if there is none
	Risks []string // reasons why the course "Build Kafka" may reject the program
	Done  bool     // every case passed, and there is no risk in submitting the program
}

// Summarize returns the summary of a result and its findings. The argument praise is added for a program
// that is done.
func Summarize(r result.Result, all []Finding, praise string) Summary {
	var s Summary
	for _, risk := range r.Risks {
		if risk.ID == result.RiskCourseTest && r.Score < r.MaxScore {
			continue // the program fails ordinary cases too, so this tells the student nothing new
		}
		s.Risks = append(s.Risks, "Risk: "+risk.Text)
	}
	first := slices.IndexFunc(all, func(finding Finding) bool { return finding.ShortTitle != "" }) // the first fault; a mere remark has no ShortTitle
	switch {
	case r.Verdict == result.JudgeError:
		s.Next = "The grader failed, so this is no grade: " + r.Error
	case first >= 0:
		s.Next, s.Place = "Fix first: "+all[first].ShortTitle, placeOf(all[first], all)
		if all[first].Fault == result.FaultStep { // the program is unfinished
			s.Next = completeStages(r) + "Next: " + all[first].ShortTitle
		}
	case r.Verdict != result.Accepted:
		s.Next = "Fix first: the failed cases of " + cmp.Or(r.NextStage, "this check")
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

// placeOf returns a sentence with the source line of a finding. If the finding has none and is the only fault,
// it uses a line that belongs to no fault.
func placeOf(finding Finding, all []Finding) string {
	faults := slices.DeleteFunc(slices.Clone(all), func(f Finding) bool { return f.ShortTitle == "" })
	if at := slices.IndexFunc(all, func(f Finding) bool { return f.ShortTitle == "" && f.Place != "" }); finding.Place == "" && len(faults) == 1 && at >= 0 {
		finding = all[at]
	}
	switch {
	case finding.Place == "":
		return ""
	case len(finding.Confirmed) > 0:
		return wording.ConfirmedTitle + ": " + finding.Place
	}
	return wording.SuspectedTitle + ": " + finding.Place
}
