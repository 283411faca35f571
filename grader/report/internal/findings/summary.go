package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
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
func Summarize(result grader.Result, all []Finding, praise string) Summary {
	var s Summary
	for _, risk := range result.Risks {
		if risk.ID == grader.RiskCourseTest && result.Score < result.MaxScore {
			continue // the program fails ordinary cases too, so this tells the student nothing new
		}
		s.Risks = append(s.Risks, "Risk: "+risk.Text)
	}
	first := slices.IndexFunc(all, func(finding Finding) bool { return finding.ShortTitle != "" }) // the first fault; a mere remark has no ShortTitle
	switch {
	case result.Verdict == grader.JudgeError:
		s.Next = "The grader failed, so this is no grade: " + result.Error
	case first >= 0:
		s.Next, s.Place = "Fix first: "+all[first].ShortTitle, placeOf(all[first], all)
		if all[first].Fault == grader.FaultStep { // the program is unfinished
			s.Next = completeStages(result) + "Next: " + all[first].ShortTitle
		}
	case result.Verdict != grader.Accepted:
		s.Next = "Fix first: the failed cases of " + cmp.Or(result.NextStage, "this check")
	case len(result.Risks) > 0 && result.IsSelection:
		s.Next = "Every case that was run passed, but the course may still reject the program."
	case len(result.Risks) > 0:
		s.Next = "Every case passed here, but the course may still reject the program."
	case result.NotRun == 0 && !result.IsSelection && len(result.Stages) > 1:
		s.Next, s.Done = strings.TrimSpace("Every case passed. "+praise), true
	default:
		s.Next, s.Done = "Every case that was run passed.", true
	}
	return s
}

// completeStages returns a sentence on the stages before the first that fails, or "".
func completeStages(result grader.Result) string {
	complete := slices.IndexFunc(result.Stages, func(stage grader.StageResult) bool { return stage.Passed < stage.Cases })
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
