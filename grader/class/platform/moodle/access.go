package moodle

import (
	"context"
	"errors"
	"fmt"
	"html"
	"slices"

	"isrgrade/internal/textfmt"
)

// This file finds out which students Moodle shows to the account. A non-editing teacher may be limited by groups, and
// by the allocation of markers.

// Access says what limits the account in an assignment. The zero value is that of a teacher without limits.
type Access struct {
	// IsPartial is set if the account sees only some groups, so that the course may have further students.
	IsPartial bool

	isMarker bool    // the account sees only the students who are allocated to it
	groups   []group // those that the account may choose, by name; nil if groups do not limit it
	grouping int64   // 0 for all groups of the course
}

type group struct {
	ID   int64
	Name string
}

// Part returns a sentence that says which students the account sees, or "" if it sees all.
func (a Access) Part() string {
	if !a.IsPartial && !a.isMarker {
		return ""
	}
	text := "Moodle shows this account only the students"
	if a.IsPartial {
		var names []string
		for _, g := range a.groups {
			names = append(names, fmt.Sprintf("%q", html.UnescapeString(g.Name)))
		}
		text += " of " + textfmt.JoinAnd(names)
	}
	if a.isMarker {
		text += " whose marker it is"
	}
	return text
}

// Notes returns what a command that grades or checks the whole class must say about [Access.Part].
func (a Access) Notes() []string {
	if a.Part() == "" {
		return nil
	}
	return []string{a.Part() + "; anybody else in the course needs another grader"}
}

// readAccess asks for the group mode that is in effect, since a course can force its own on the assignment.
func (c *Client) readAccess(ctx context.Context, a Assignment, grouping int64) (Access, error) {
	const noGroups, separateGroups = 0, 1
	access := Access{grouping: grouping}
	if a.MarkingWorkflow && a.MarkingAllocation {
		allocates, err := c.hasCapability(ctx, a, "mod/assign:manageallocations")
		if err != nil {
			return access, err
		}
		access.isMarker = !allocates
	}
	mode, err := c.read[struct{ GroupMode int }](ctx, "core_group_get_activity_groupmode", args{"cmid": a.Module})
	if err != nil || mode.GroupMode == noGroups {
		return access, err
	}
	type allowed struct {
		Groups             []group
		CanAccessAllGroups bool
	}
	reply, err := c.read[allowed](ctx, "core_group_get_activity_allowed_groups", args{"cmid": a.Module})
	if err != nil || reply.CanAccessAllGroups {
		return access, err
	}
	access.groups = reply.Groups
	access.IsPartial = mode.GroupMode == separateGroups
	if access.IsPartial && len(access.groups) == 0 {
		return access, ErrNoGroup
	}
	return access, nil
}

// hasCapability reports whether the account has a capability in the assignment's course.
func (c *Client) hasCapability(ctx context.Context, a Assignment, name string) (bool, error) {
	arguments := args{"courseids[0]": a.Course, "includenotenrolledcourses": 1, "capabilities[0]": name}
	reply, err := c.read[struct{ Courses []struct{} }](ctx, "mod_assign_get_assignments", arguments)
	return len(reply.Courses) > 0, err
}

// participants lists the students of a group, or of the class for 0.
func (c *Client) participants(ctx context.Context, a Assignment, group int64) ([]Participant, error) {
	arguments := args{"assignid": a.ID, "groupid": group, "filter": "", "includeenrolments": 0}
	return c.read[[]Participant](ctx, "mod_assign_list_participants", arguments)
}

// explainFiltered replaces each [ErrFilteredOut] that no filter has caused. Moodle gives the same error for a student
// outside of the group that its page Submissions would open with. That is the account's first group, or else the
// assignment's, and the web service cannot choose another.
func (c *Client) explainFiltered(ctx context.Context, a Assignment, refusals map[int64]error) error {
	var filtered []int64
	for user, err := range refusals {
		if errors.Is(err, ErrFilteredOut) {
			filtered = append(filtered, user)
		}
	}
	if len(filtered) == 0 || len(a.groups) == 0 {
		return nil
	}
	arguments := args{"courseid": a.Course, "groupingid": a.grouping}
	own, err := c.read[struct{ Groups []group }](ctx, "core_group_get_course_user_groups", arguments)
	if err != nil {
		return err
	}
	first := slices.Concat(own.Groups, a.groups)[0]
	members, err := c.participants(ctx, a, first.ID)
	if err != nil {
		return err
	}
	for _, user := range filtered {
		if !slices.ContainsFunc(members, func(s Participant) bool { return s.UserID == user }) {
			refusals[user] = c.errorOf(ErrOtherGroup, html.UnescapeString(first.Name))
		}
	}
	return nil
}
