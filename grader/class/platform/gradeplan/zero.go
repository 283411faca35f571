package gradeplan

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/students"
)

// This file is about the students who have no submission.

// Missing says what follows for a student without a submission.
type Missing struct {
	NoZero NoZero // why the zero that was asked for is not given
	// NeedsAttention is set unless the instructor has accepted the grade, or the student has a zero beyond doubt.
	NeedsAttention bool
	// CanZero is set if [Choices.ZeroMissing] would give a zero, and was not chosen.
	CanZero bool
	// HasEarlyZero is set if the student has a zero despite an extension.
	HasEarlyZero bool
	// HasMoreTime is set if the due date may explain why there is no submission yet.
	HasMoreTime bool
	// IsNotDownloaded is set if the platform has work that the class lacks. No decision settles that.
	IsNotDownloaded bool
}

// A NoZero says why a student without a result must not get 0. The zero value allows it.
type NoZero struct {
	Kind     NoZeroKind
	Refusal  Reason // for RefusedByPlatform
	IsForAll bool   // the work may be that of any student
	// Submission is the id of the work that may be the student's, and Author says who has handed that in.
	Submission string
	Author     students.Person
}

// A NoZeroKind is the kind of a [NoZero].
type NoZeroKind int

// The kinds of [NoZero].
const (
	ZeroIsAllowed NoZeroKind = iota
	HasGrade
	HandedIn     // see [Status.Work]
	HasTime      // see [Status.Due]
	GroupHasTime // Author is a member who may still hand in
	IsSuspended
	HiddenGrade // see [Status.MayHideGrade]
	ByHold
	RefusedByPlatform
	UnmatchedWork // a result that matches no student may be this one's
	UngradedWork  // so may a submission without a result
	GroupWork     // the student may be in a group whose other members are unknown
	MayBePerson   // the student may be one of [ClassWork.NoProgram] or [ClassWork.Gone]
	IsPerson      // the student is one of them, and Author's note says more

	// These name a fact that the route normally has. [Choices.Replace] gives the zero without it.

	UnknownWork
	UnknownDue
	UnknownEnrollment
)

// LacksFact reports whether only an unknown fact keeps the student from getting a zero.
func (k NoZeroKind) LacksFact() bool { return k >= UnknownWork }

// NoZero returns why the status forbids a zero on a platform with the given features.
func (s Status) NoZero(platform Features) NoZeroKind {
	switch {
	case s.IsHandedIn():
		return HandedIn
	case s.Enrollment == Suspended:
		return IsSuspended
	case s.Due.State == DueAhead || s.Due.State == DueOff:
		return HasTime
	case s.MayHideGrade:
		return HiddenGrade
	case s.Work == WorkUnknown && platform.ShowsWork:
		return UnknownWork
	case s.Due.State == DueUnknown && (platform.ShowsWork || s.Due.HasExtension):
		return UnknownDue
	case s.Enrollment == EnrollmentUnknown && platform.ShowsEnrollment:
		return UnknownEnrollment
	}
	return ZeroIsAllowed
}

// WaitsFor reports whether the student is in a group with another one, who may still hand in its work.
func (s Status) WaitsFor(other Status) bool {
	return s.Group != "" && other.Group == s.Group && other.hasOwnTime()
}

// hasOwnTime reports whether an extension or an override may not have ended.
func (s Status) hasOwnTime() bool { return s.Due.IsOwn && s.Due.State != DuePassed }

func (p *planner) missing(it *Item) *Missing {
	status, noZero := it.Status, p.whyNoZero(it)
	hasExtension := status.hasOwnTime() && status.Due.HasExtension
	m := &Missing{HasEarlyZero: hasExtension && it.Has(0), IsNotDownloaded: it.isNotDownloaded()}
	mayHaveTime := status.hasOwnTime() || status.Due.State != DuePassed && it.noZero.Kind == ZeroIsAllowed
	m.HasMoreTime = it.Grade.AgreesWithNoScore() && status.Work == NoWork && mayHaveTime
	if p.wantsZero(it) {
		m.NoZero = noZero
	}
	allowsZero := it.isBlank() && noZero.Kind == ZeroIsAllowed
	m.CanZero = allowsZero && !p.wantsZero(it)
	hasSureZero := it.Has(0) && !status.IsHandedIn() && !hasExtension && it.noZero.Kind == ZeroIsAllowed
	getsSureZero := allowsZero && p.wantsZero(it) && status.Work == NoWork
	m.NeedsAttention = !it.IsAccepted && !it.hasScoreInEarlierAttempt() && !hasSureZero && !getsSureZero
	return m
}

// wantsZero reports whether a student without a submission is to get 0, unless [planner.whyNoZero] has a reason.
func (p *planner) wantsZero(it *Item) bool { return p.choices.ZeroMissing || p.repeatsZero(it) }

// repeatsZero reports whether an earlier zero must be written again, because no platform holds it.
func (p *planner) repeatsZero(it *Item) bool {
	return p.Features.IsOwnList && !p.choices.Verify && it.HadZero()
}

// HadZero reports whether a zero was written for the student that no platform has shown since.
func (it Item) HadZero() bool { return it.Known.HasRosterZero || it.Known.Base.HasUnseenZero() }

// whyNoZero returns the first reason that the user cannot overrule, or else an unknown fact.
func (p *planner) whyNoZero(it *Item) NoZero {
	byStatus := NoZero{Kind: it.Status.NoZero(p.Features)}
	switch {
	case it.Has(0):
		return NoZero{}
	case !it.isBlank() && !p.hasUndonePoints(it):
		return NoZero{Kind: HasGrade}
	case byStatus.Kind != ZeroIsAllowed && !byStatus.Kind.LacksFact():
		return byStatus
	case it.Hold != nil:
		return NoZero{Kind: ByHold, Submission: it.noZero.Submission}
	}
	if it.IsReplaced {
		byStatus = NoZero{}
	}
	if p.repeatsZero(it) { // Work that may be anybody's does not take back the zeros of the whole class.
		return cmp.Or(it.noZero, byStatus)
	}
	var refused NoZero
	if reason := p.whyRefused(it, 0); reason != None {
		refused = NoZero{Kind: RefusedByPlatform, Refusal: reason}
	}
	return cmp.Or(it.noZero, p.noZeroForAll, refused, p.whyNoZeroInGroup(it), byStatus)
}

// whyNoZeroInGroup names another member who may still hand in the work of the student's group.
func (p *planner) whyNoZeroInGroup(it *Item) NoZero {
	for _, other := range p.withOwnTime {
		if !it.Status.WaitsFor(other.Status) || other.ShownID == it.ShownID {
			continue
		}
		if other.Status.Due.State != DueUnknown || !it.IsReplaced {
			return NoZero{Kind: GroupHasTime, Author: students.Person{ID: other.ShownID, Name: other.Ref.Name}}
		}
	}
	return NoZero{}
}

// Undone records whether a grade is points that the instructor had set for a student without work, and has undone.
type Undone int

// The values of [Undone]. Nothing that isrgrade writes can empty such a grade.
const (
	NotUndone        Undone = iota
	UndoneAllowsZero        // [Choices.ZeroMissing] would replace it
	UndoneForbidsZero
)

func (p *planner) undonePoints(it *Item) Undone {
	switch {
	case !p.hasUndonePoints(it):
		return NotUndone
	case p.whyNoZero(it).Kind == ZeroIsAllowed:
		return UndoneAllowsZero
	}
	return UndoneForbidsZero
}

func (p *planner) hasUndonePoints(it *Item) bool {
	if it.IsWaiting || len(it.Results) > 0 || it.Grade.Points == nil {
		return false
	}
	hadPoints := slices.ContainsFunc(it.allIDs, func(id string) bool { return p.history.HadPoints[id] })
	return hadPoints && it.Known.Base.MayReplace(it.Grade)
}

// lacksWrittenZero reports whether a verified grade is empty, although a zero was written, and would be again. A zero
// that was seen on the platform, and was removed later, does not count.
func (p *planner) lacksWrittenZero(it *Item) bool {
	if !p.choices.Verify || it.Obstacle != NoSubmission || !it.isBlank() || !it.Known.Base.HasUnseenZero() {
		return false
	}
	return p.whyNoZero(it).Kind == ZeroIsAllowed
}

// hasZeroOfLostSubmission reports whether a student still has a zero that isrgrade wrote, and a submission that has
// left the folder, as it does when an old download is graded.
func (p *planner) hasZeroOfLostSubmission(it *Item) bool {
	if p.Features.ShowsWork || !it.isGone || len(it.Results) > 0 {
		return false
	}
	return it.Grade.IsZero() && it.Known.Base.Has(it.Grade)
}
