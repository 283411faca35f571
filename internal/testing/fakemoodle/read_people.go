package fakemoodle

import (
	"maps"
	"slices"
)

// listParticipants gives a teacher of one section an empty list, unless she asks for that section.
func (s *Site) listParticipants(args arguments) (any, *failure) {
	if s.settings.NoRights {
		return nil, errNoView
	}
	group := args.int("groupid")
	if !s.showsGroup(s.mode(), group) {
		return []object{}, nil
	}
	students := slices.DeleteFunc(s.listed(), func(st *student) bool {
		return group != 0 && !slices.Contains(s.groupsOf(st), group) || args.int("tablesort") == 1 && s.filteredOut(st)
	})
	students = students[min(args.int("skip"), len(students)):]
	if limit := args.int("limit"); limit > 0 {
		students = students[:min(limit, len(students))]
	}
	var list []object
	for _, st := range students {
		row := s.describeParticipant(st)
		row["recordid"] = -1
		if s.settings.Blind && st.participant != 0 {
			row["recordid"] = st.participant
		}
		if !s.blind() && args.int("onlyids") == 0 {
			maps.Copy(row, s.describeUser(st))
		}
		list = append(list, row)
	}
	return list, nil
}

func (s *Site) describeParticipant(st *student) object {
	own := s.latest(owner{user: st.id})
	submitted := own != nil && own.status == "submitted"
	g := s.newestGrade(st)
	row := object{
		"id": st.id, "fullname": s.shownName(st), "grantedextension": !st.Extension.IsZero(),
		"submissionstatus": s.statusOf(owner{user: st.id}), "submitted": submitted,
		"requiregrading": submitted && (g == nil || !g.modified.After(own.modified)),
	}
	if s.settings.Teams && st.Group != "" {
		row["groupid"], row["groupname"] = s.groupID(st.Group), st.Group
	}
	return row
}

func (s *Site) describeUser(st *student) object {
	user := object{
		"firstname": st.First, "lastname": st.Last, "email": st.Email, "suspended": false,
		"roles": []object{{"roleid": 5, "name": "", "shortname": "student", "sortorder": 0}},
	}
	if st.IDNumber != "" {
		user["idnumber"] = st.IDNumber
	}
	var groups []object
	for _, id := range s.groupsOf(st) {
		groups = append(groups, object{"id": id, "name": s.groups[id-1], "description": ""})
	}
	if groups != nil {
		user["groups"] = groups
	}
	return user
}

func (s *Site) filteredOut(st *student) bool {
	return s.settings.StatusFilter && s.statusOf(owner{user: st.id}) == "submitted"
}

func (s *Site) getParticipant(args arguments) (any, *failure) {
	st := s.find(args.int("userid"))
	switch {
	case s.settings.NoRights:
		return nil, errNoView
	case st == nil || s.hides(st):
		return nil, errNotInCourse
	case s.filteredOut(st) || !s.inSight(st) || !s.inActiveGroup(st):
		return nil, errFilteredOut
	}
	row := s.describeParticipant(st)
	maps.Copy(row, object{
		"blindmarking": s.blind(), "allowsubmissionsfromdate": 0, "cutoffdate": unix(s.settings.CutOff),
		"duedate": unix(s.due(st)), "duedatestr": s.due(st).UTC().Format("2 January 2006, 3:04 PM"),
	})
	return row, nil
}

// hasFlags reports whether Moodle has created the student's row of flags.
func (st *student) hasFlags() bool {
	return !st.Extension.IsZero() || st.workflow != "" || st.notifications > 0
}

func (s *Site) userFlags(args arguments) (any, *failure) {
	var rows []object
	for _, st := range s.students {
		if st.hasFlags() {
			rows = append(rows, object{
				"id": 1000 + st.id, "userid": st.id, "locked": 0, "mailed": 2 * bit(st.notifications == 0),
				"extensionduedate": unix(st.Extension), "workflowstate": st.workflow, "allocatedmarker": 0,
			})
		}
	}
	return s.rowsOfAssignment(args, "userflags", rows), nil
}

func (s *Site) userMappings(args arguments) (any, *failure) {
	if s.settings.NonEditing {
		return object{"assignments": []object{}, "warnings": noAccess()}, nil
	}
	var rows []object
	for _, st := range s.students {
		if st.participant != 0 {
			rows = append(rows, object{"id": st.participant, "userid": st.id})
		}
	}
	return s.rowsOfAssignment(args, "mappings", rows), nil
}

// rowsOfAssignment returns the reply of a function that takes a list of assignments. Neither missing rights nor an
// unknown assignment is an error.
func (s *Site) rowsOfAssignment(args arguments, key string, rows []object) object {
	reply := object{"assignments": []object{}, "warnings": []object{}}
	known := args.lists("assignmentids", AssignmentID)
	switch {
	case known && s.settings.NoRights:
		reply["warnings"] = noAccess()
	case known && rows != nil:
		reply["assignments"] = []object{{"assignmentid": AssignmentID, key: rows}}
	case key != "submissions":
		reply["warnings"] = warning("assignment", "3", "No "+key+" found")
	case known:
		reply["assignments"] = []object{{"assignmentid": AssignmentID, key: rows}}
		reply["warnings"] = warning("module", "3", "No submissions found")
	}
	return reply
}

func noAccess() []object { return warning("assignment", "1", "No access rights in module context") }

// enrolledUsers knows only the option that selects the suspended users.
func (s *Site) enrolledUsers(args arguments) (any, *failure) {
	if s.settings.NonEditing || s.settings.NoRights {
		return nil, errNoRights
	}
	if args["options[0][name]"] != "onlysuspended" {
		return nil, errParameter
	}
	return s.usersWhere(func(st *student) bool { return st.Suspended }), nil
}

func (s *Site) gradableUsers(args arguments) (any, *failure) {
	listsSuspended := args.int("onlyactive") == 0 && !s.settings.NonEditing
	isListed := func(st *student) bool {
		return (!st.Suspended || listsSuspended) && s.showsStudent(s.settings.CourseGroupMode, st)
	}
	return object{"users": s.usersWhere(isListed), "warnings": []object{}}, nil
}

func (s *Site) usersWhere(isListed func(*student) bool) (users []object) {
	for _, st := range s.students {
		if isListed(st) {
			users = append(users, object{"id": st.id})
		}
	}
	return users
}
