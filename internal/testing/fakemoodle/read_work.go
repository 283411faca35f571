package fakemoodle

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// getSubmissions lists the newest attempts, also those of suspended students and of other sections.
func (s *Site) getSubmissions(args arguments) (any, *failure) {
	var newest []*submission
	for of := range s.submissions {
		newest = append(newest, s.latest(of))
	}
	slices.SortFunc(newest, func(a, b *submission) int { return cmp.Compare(a.id, b.id) })
	var rows []object
	for _, sub := range newest {
		if !args.selects(sub) || s.hidesRow(sub) {
			continue
		}
		row := s.describeSubmission(sub)
		row["gradingstatus"] = s.gradingStatus(cmp.Or(s.find(sub.user), &student{}))
		rows = append(rows, row)
	}
	return s.rowsOfAssignment(args, "submissions", rows), nil
}

// hidesRow reports whether a submission is left out because its group has no members. With Teams, Moodle takes a
// member's own submission for one of the students without a group.
func (s *Site) hidesRow(sub *submission) bool {
	isMember := func(st *student) bool { return s.groupID(st.Group) == sub.group }
	return s.settings.Teams && !slices.ContainsFunc(s.students, isMember)
}

func (a arguments) selects(sub *submission) bool {
	modified := int(unix(sub.modified))
	inTime := modified >= a.int("since") && modified <= cmp.Or(a.int("before"), modified)
	return inTime && sub.status == cmp.Or(a["status"], sub.status)
}

func (s *Site) describeSubmission(sub *submission) object {
	modified := func(string) time.Time { return sub.modified }
	plugins := []object{
		{
			"type": "file", "name": "File submissions",
			"fileareas": s.describeFiles(submissionArea, sub.id, sub.files, modified),
		},
		{"type": "comments", "name": "Submission comments"},
	}
	if s.settings.OnlineText {
		plugins = slices.Insert(plugins, 0, textPlugin("onlinetext", "Online text", "submissions_onlinetext", sub.text))
	}
	return object{
		"id": sub.id, "userid": sub.user, "groupid": sub.group, "attemptnumber": sub.attempt, "status": sub.status,
		"timecreated": unix(sub.created), "timemodified": unix(sub.modified), "timestarted": nil, "plugins": plugins,
	}
}

func textPlugin(kind, name, area, text string) object {
	return object{
		"type": kind, "name": name, "fileareas": []object{{"area": area, "files": []object{}}},
		"editorfields": []object{{"name": kind, "description": name, "text": text, "format": bit(text != "")}},
	}
}

func (s *Site) submissionStatus(args arguments) (any, *failure) {
	st := s.find(args.int("userid"))
	if st == nil {
		return nil, errNoUser
	}
	if st.Unconfirmed {
		return nil, errUnconfirmed
	}
	if s.settings.NoRights {
		return nil, errNoView
	}
	reply := object{
		"lastattempt":    s.lastAttempt(st),
		"assignmentdata": object{"attachments": object{"intro": []object{}}},
		"warnings":       []object{},
	}
	// Merely asking about a student creates an empty submission.
	newest := s.newest(s.ownerOf(st))
	if shown := s.shownFeedback(st); shown != nil {
		reply["feedback"] = shown
	}
	if newest.attempt > 0 {
		reply["previousattempts"] = s.previousAttempts(st)
	}
	return reply, nil
}

func (s *Site) lastAttempt(st *student) object {
	status, g := s.gradingStatus(st), s.newestGrade(st)
	last := object{
		"submissionsenabled": true, "locked": false, "canedit": false, "caneditowner": true, "cansubmit": false,
		"submissiongroupmemberswhoneedtosubmit": []int{}, "usergroups": s.groupsOf(st), "timelimit": 0,
		"blindmarking": s.blind(), "extensionduedate": nil,
		"gradingstatus": status, "graded": g != nil && g.points != "",
	}
	if st.hasFlags() {
		last["extensionduedate"] = unix(st.Extension)
	}
	if own := s.latest(owner{user: st.id}); own != nil {
		last["submission"] = s.describeAttempt(own)
	}
	if shared := s.latest(s.ownerOf(st)); s.settings.Teams && shared != nil {
		last["teamsubmission"] = s.describeAttempt(shared)
	}
	if s.settings.Teams && st.Group != "" {
		last["submissiongroup"] = s.groupID(st.Group)
	}
	return last
}

func (s *Site) describeAttempt(sub *submission) object {
	row := s.describeSubmission(sub)
	isLatest := sub == s.latest(sub.owner)
	if sub.user == 0 && s.latest(sub.owner).status == "reopened" {
		isLatest = sub.attempt == 0 // Moodle does not move the mark when it reopens a group's attempt.
	}
	maps.Copy(row, object{"assignment": AssignmentID, "latest": bit(isLatest)})
	return row
}

// shownFeedback returns the feedback of the newest attempt, or nil. Before a release, Moodle does not give it even
// to the teacher.
func (s *Site) shownFeedback(st *student) object {
	g := s.newestGrade(st)
	hasText := g != nil && g.hasText() && !s.awaitsRelease(st)
	if st.gradebook == "" && !hasText {
		return nil
	}
	shown := object{"gradefordisplay": nil, "gradeddate": nil}
	if st.gradebook != "" {
		shown["gradefordisplay"], shown["gradeddate"] = s.displayed(st.gradebook), unix(st.gradebookTime)
	}
	if g != nil {
		shown["grade"], shown["plugins"] = describeGrade(g), s.feedbackPlugins(g)
		shown["grade"].(object)["assignment"] = AssignmentID
	}
	return shown
}

// previousAttempts lists the earlier attempts, the newest first.
func (s *Site) previousAttempts(st *student) (list []object) {
	attempts := s.submissions[s.ownerOf(st)]
	for _, sub := range slices.Backward(attempts[:len(attempts)-1]) {
		row := object{"attemptnumber": sub.attempt, "submission": s.describeAttempt(sub)}
		if g := s.grades[gradeKey{st.id, sub.attempt}]; g != nil {
			described := describeGrade(g)
			maps.Copy(described, object{"assignment": AssignmentID, "gradefordisplay": s.displayed(g.points)})
			row["grade"], row["feedbackplugins"] = described, s.feedbackPlugins(g)
		}
		list = append(list, row)
	}
	return list
}

func (s *Site) feedbackPlugins(g *grade) []object {
	comment := g.comment
	if !s.givesRawText {
		comment = cleaned(comment)
	}
	plugins := []object{
		textPlugin("comments", "Feedback comments", "feedback", comment),
		{"type": "offline", "name": "Offline grading worksheet"},
	}
	uploaded := func(name string) time.Time { return g.uploaded[name] }
	if g.annotations != "" {
		areas := s.describeFiles(annotatedArea, g.id, Files{"annotated.pdf": g.annotations}, uploaded)
		plugins = append(plugins, object{"type": "editpdf", "name": "Annotate PDF", "fileareas": areas})
	}
	if s.settings.NoFeedbackFiles {
		return plugins
	}
	areas := s.describeFiles(feedbackArea, g.id, g.files, uploaded)
	return append(plugins, object{"type": "file", "name": "Feedback files", "fileareas": areas})
}

func (s *Site) displayed(points string) string {
	if points == "" {
		return "-"
	}
	return fixed(number(points), 2) + "&nbsp;/&nbsp;" + fixed(s.settings.Max, 2)
}
