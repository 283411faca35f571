package fakemoodle

import (
	"maps"
	"slices"
	"strings"
)

// getGrades lists the grade of each student's own newest attempt, so it has none after a reopening.
func (s *Site) getGrades(args arguments) (any, *failure) {
	var rows []object
	for _, st := range s.students {
		own := s.latest(owner{user: st.id})
		if own == nil {
			continue
		}
		if g := s.grades[gradeKey{st.id, own.attempt}]; g != nil && int(unix(g.modified)) >= args.int("since") {
			row := describeGrade(g)
			if g.isEmptied {
				row["grade"] = ""
			}
			rows = append(rows, row)
		}
	}
	return s.rowsOfAssignment(args, "grades", rows), nil
}

func describeGrade(g *grade) object {
	row := object{
		"id": g.id, "userid": g.user, "attemptnumber": g.attempt, "grader": g.grader,
		"timecreated": unix(g.created), "timemodified": unix(g.modified), "grade": fixed(number(g.points), 5),
	}
	if g.isEmptied {
		row["grade"] = nil
	}
	return row
}

// gradeItems returns the gradebook of one student, or with the user id 0 that of a group or of all.
func (s *Site) gradeItems(args arguments) (any, *failure) {
	students, failed := s.gradebookUsers(args.int("userid"), args.int("groupid"))
	switch {
	case args.int("courseid") != CourseID:
		return nil, errNoAssignment
	case s.settings.NoRights:
		return nil, errNoGradebook
	case failed != nil:
		return nil, failed
	}
	var users []object
	for _, st := range students {
		users = append(users, object{
			"courseid": CourseID, "courseidnumber": "", "maxdepth": 2, "gradeitems": s.gradeItemsOf(st),
			"userid": st.id, "userfullname": st.name(), "useridnumber": st.IDNumber,
		})
	}
	return object{"usergrades": users, "warnings": []object{}}, nil
}

func (s *Site) gradebookUsers(user, group int) ([]*student, *failure) {
	if group != 0 && !s.showsGroup(s.settings.CourseGroupMode, group) {
		return nil, errNotInGroup
	}
	if user == 0 {
		outside := func(st *student) bool { return group != 0 && !slices.Contains(s.groupsOf(st), group) }
		return slices.DeleteFunc(s.listed(), outside), nil
	}
	st := s.find(user)
	if st == nil {
		return nil, errNoUser
	}
	if st.Unconfirmed {
		return nil, errUnconfirmed
	}
	if !s.showsStudent(s.settings.CourseGroupMode, st) {
		return nil, errNotInGroup
	}
	return []*student{st}, nil
}

// gradeItemsOf lists the assignment's item between that of another assignment and the course's total.
func (s *Site) gradeItemsOf(st *student) []object {
	item := object{
		"id": 3, "itemname": assignmentName, "itemtype": "mod", "itemmodule": "assign", "itemnumber": 0,
		"iteminstance": AssignmentID, "cmid": s.settings.Module, "scaleid": nil, "locked": false,
		"grademin": 0, "grademax": s.settings.Max, "graderaw": nil, "gradeformatted": "-", "gradedategraded": nil,
		"gradeishidden": false, "gradeislocked": false, "gradeisoverridden": false, "gradeneedsupdate": false,
		"idnumber": "", "feedback": "", "status": "novalue",
	}
	other := maps.Clone(item)
	maps.Copy(other, object{"id": 2, "itemname": "Essay", "iteminstance": s.settings.Module, "cmid": AssignmentID})
	maps.Copy(other, object{"grademax": 3, "graderaw": 2, "gradeformatted": "2.00"})
	total := maps.Clone(item)
	maps.Copy(total, object{"id": 1, "itemname": nil, "itemtype": "course", "itemmodule": nil, "iteminstance": 1})
	delete(total, "cmid")

	item["gradeishidden"] = s.settings.HiddenGrades
	item["gradeislocked"], item["gradeisoverridden"] = st.locked, st.overridden
	if st.gradebook != "" {
		item["graderaw"], item["gradeformatted"] = number(st.gradebook), fixed(number(st.gradebook), 2)
		item["gradedategraded"] = unix(st.gradebookTime)
		delete(item, "status")
	}
	items := []object{other, item, total}
	if s.settings.Outcome {
		outcome := maps.Clone(item)
		maps.Copy(outcome, object{"id": 4, "itemname": "Style", "itemnumber": 1000, "graderaw": nil})
		if st.rating != 0 {
			outcome["graderaw"] = st.rating
		}
		items = slices.Insert(items, 2, outcome)
	}
	if s.settings.NoGradeColumn {
		for _, item := range items {
			maps.DeleteFunc(item, isOfGradeColumn)
		}
	}
	return items
}

func isOfGradeColumn(key string, _ any) bool {
	return strings.HasPrefix(key, "grade") && key != "grademin" && key != "grademax"
}
