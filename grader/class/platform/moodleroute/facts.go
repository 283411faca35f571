package moodleroute

import (
	"strconv"
	"strings"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// This file turns what Moodle says into the facts that the plan decides by. It does no I/O.

func featuresOf(a moodle.Assignment) gradeplan.Features {
	features := mirror.Features()
	features.HidesPenalty = a.GradePenalty != moodle.No
	features.Attempts = new(attemptRules(a))
	return features
}

// attemptRules takes a setting that Moodle leaves out for one under which any grade may open an attempt.
func attemptRules(a moodle.Assignment) gradeplan.AttemptRules {
	rules := gradeplan.AttemptRules{Max: a.MaxAttempts}
	switch a.AttemptReopenMethod {
	case "manual", "none":
		rules.OpensBelow = new(result.Points(0))
	case "untilpass":
		pass, err := strconv.ParseFloat(strings.Replace(a.GradeToPass, ",", ".", 1), 64)
		// A late penalty may take any grade below the mark.
		if err == nil && (pass == 0 || a.GradePenalty == moodle.No) {
			rules.OpensBelow = pointsOf(pass, true)
		}
	}
	return rules
}

// forPlan returns the student as the plan needs to know them.
func (s *student) forPlan(a moodle.Assignment) gradeplan.Recipient {
	grade := uploaded.Grade{Max: *pointsOf(a.MaxGrade, true)}
	_, grade.Points = s.gradedAttempt(a)
	if s.isLocked() {
		grade.Points = s.inGradebook()
	}
	version := s.Work.Version()
	status := s.statusOf(a)
	status.HasChangedWork = version != s.person.Graded && (s.person.Graded != "" || len(s.Work.Files()) > 0)
	if s.isDueKnown && s.Work.HasWork() && !status.HasChangedWork { // Newer work says nothing about the graded one.
		status.Late = late.Between(s.dates.Due, s.Work.TimeModified)
	}
	isKeptBack := a.IsBlind() || s.IsUnreleased(a)
	status.IsLostInGradebook = grade.Points != nil && s.item.Grade.IsEmpty() && !isKeptBack
	if grade.Points == nil && s.Newest.Attempt > 0 {
		status.EarlierGrade = s.inGradebook()
	}
	return gradeplan.Recipient{
		Ref: uploaded.Row{Student: s.person.Student}, ShownID: s.person.Keys[0],
		Version: version, Grade: grade, IsLocked: s.isLocked(), Status: status,
	}
}

func (s *student) statusOf(a moodle.Assignment) gradeplan.Status {
	var own *moodle.Dates
	if s.isDueKnown {
		own = &s.dates
	}
	status := mirror.StatusOf(a, s.Participant, own, time.Now())
	// Moodle's penalty takes the time at which an attempt was reopened for that of its work.
	isInTime := s.isDueKnown && (s.dates.Due.IsZero() || !s.Newest.TimeModified.After(s.dates.Due))
	status.PenalizesEmptyAttempt = a.GradePenalty != moodle.No && !isInTime
	// A release passes on only the newest attempt's grade. Under "untilpass", no attempt opens before the release.
	status.LosesGradeOnReopening = s.IsUnreleased(a) && a.AttemptReopenMethod == "automatic"
	return status
}
