package fakemoodle

import (
	"cmp"
	"slices"
	"strings"
)

// This file says which students the teacher sees. The assignment and the gradebook each follow their own group mode.

const separate, visible = "separate", "visible"

func modeNumber(mode string) int { return map[string]int{separate: 1, visible: 2}[mode] }

// storedMode returns the group mode in the assignment's settings.
func (s *Site) storedMode() string {
	if s.settings.Section != "" {
		return cmp.Or(s.settings.GroupMode, separate)
	}
	return s.settings.GroupMode
}

// mode returns the group mode that is in effect in the assignment.
func (s *Site) mode() string {
	if s.settings.ForcesGroupMode {
		return s.settings.CourseGroupMode
	}
	return s.storedMode()
}

func (s *Site) seesAllGroups() bool {
	set := &s.settings
	return set.AllGroups || set.Section == "" && !set.NonEditing && !set.NoRights
}

// ownGroups returns the names of the teacher's groups, in Moodle's order.
func (s *Site) ownGroups() []string {
	return slices.Sorted(strings.FieldsFuncSeq(s.settings.Section, func(r rune) bool { return r == ',' }))
}

// confines reports whether a group mode keeps the teacher to her own groups.
func (s *Site) confines(mode string) bool { return mode == separate && !s.seesAllGroups() }

func (s *Site) allowedGroupNames() []string {
	if s.confines(s.mode()) {
		return s.ownGroups()
	}
	return slices.Sorted(slices.Values(s.groups))
}

// showsGroup reports whether the teacher may choose a group, or all participants for 0, under a group mode.
func (s *Site) showsGroup(mode string, id int) bool {
	return !s.confines(mode) || id != 0 && slices.Contains(s.ownGroups(), s.groups[id-1])
}

func (s *Site) showsStudent(mode string, st *student) bool {
	return !s.confines(mode) || slices.ContainsFunc(s.groupsOf(st), func(id int) bool { return s.showsGroup(mode, id) })
}

func (s *Site) inSight(st *student) bool {
	isOfOtherMarker := s.settings.Allocation && s.settings.NonEditing && !st.Allocated
	return s.showsStudent(s.mode(), st) && !isOfOtherMarker
}

// inActiveGroup reports whether a student is in the group that the grading table opens with.
func (s *Site) inActiveGroup(st *student) bool {
	names := slices.Concat(s.ownGroups(), s.allowedGroupNames())
	if modeNumber(s.mode()) == 0 || s.seesAllGroups() || len(names) == 0 {
		return true
	}
	return st.Section == names[0] || st.Group == names[0]
}

// hasCapability answers for the capabilities that only an editing teacher has.
func (s *Site) hasCapability(name string) bool {
	return !s.settings.NonEditing || name == "moodle/course:viewsuspendedusers" && s.settings.SeesSuspended
}

func (s *Site) groupMode(arguments) (any, *failure) {
	return object{"groupmode": modeNumber(s.mode()), "warnings": []object{}}, nil
}

func (s *Site) allowedGroups(arguments) (any, *failure) {
	groups := s.describeGroups(s.allowedGroupNames())
	return object{"groups": groups, "canaccessallgroups": s.seesAllGroups(), "warnings": []object{}}, nil
}

func (s *Site) userGroups(arguments) (any, *failure) {
	return object{"groups": s.describeGroups(s.ownGroups()), "warnings": []object{}}, nil
}

func (s *Site) describeGroups(names []string) (groups []object) {
	for _, name := range names {
		groups = append(groups, object{"id": s.groupID(name), "name": name, "description": "", "courseid": CourseID})
	}
	return groups
}
