package fakemoodle

import (
	"maps"
	"slices"
	"strconv"
)

const (
	siteName       = "Example University"
	assignmentName = "Replication"
)

func (s *Site) siteInfo(arguments) (any, *failure) {
	var available []object
	for _, name := range slices.Sorted(maps.Keys(functions())) {
		available = append(available, object{"name": name, "version": "2025100610"})
	}
	return object{
		"sitename": siteName, "siteurl": s.URL, "release": s.settings.Release, "version": "2025100610",
		"userid": TeacherID, "username": Username, "firstname": "Tess", "lastname": "Example",
		"fullname": "Tess Example", "lang": "en", "userissiteadmin": false, "functions": available,
		"downloadfiles": 1, "uploadfiles": 1, "usermaxuploadfilesize": maxFileSize,
	}, nil
}

// gradeType returns the maximum, or for a scale the negative of its id.
func (s *Site) gradeType() float64 {
	if s.settings.Scale {
		return -2
	}
	return s.settings.Max
}

func (s *Site) courseModule(arguments) (any, *failure) {
	module := object{
		"id": s.settings.Module, "course": CourseID, "module": 1, "name": assignmentName, "modname": "assign",
		"instance": AssignmentID, "section": 1, "sectionnum": 0, "groupingid": 0,
		"groupmode": modeNumber(s.storedMode()),
	}
	grading := object{"area": "submissions", "method": nil}
	if s.settings.Rubric {
		grading["method"] = "rubric"
	}
	if !s.settings.NoRights && !s.settings.NonEditing {
		maps.Copy(module, object{
			"visible": 1, "idnumber": "", "grade": s.gradeType(), "gradepass": fixed(s.settings.Pass, 2),
			"advancedgrading": []object{grading},
		})
	}
	return object{"cm": module, "warnings": []object{}}, nil
}

func (s *Site) courses(arguments) (any, *failure) {
	course := object{"id": CourseID, "maxbytes": s.settings.MaxBytes}
	return object{"courses": []object{course}, "warnings": []object{}}, nil
}

// assignments lists another assignment first, so that a client must look for its own.
func (s *Site) assignments(args arguments) (any, *failure) {
	if args["courseids[0]"] != "" && !args.lists("courseids", CourseID) {
		noRights := warning("course", "2", "User is not enrolled or does not have requested capability")
		return object{"courses": []object{}, "warnings": noRights}, nil
	}
	if name := args["capabilities[0]"]; name != "" && !s.hasCapability(name) {
		return object{"courses": []object{}, "warnings": []object{}}, nil
	}
	other := s.describeAssignment()
	maps.Copy(other, object{"id": s.settings.Module, "cmid": AssignmentID, "name": "Essay", "grade": 3, "duedate": 0})
	course := object{
		"id": CourseID, "fullname": "Distributed Systems", "shortname": "DS", "timemodified": 0,
		"assignments": []object{other, s.describeAssignment()},
	}
	return object{"courses": []object{course}, "warnings": []object{}}, nil
}

func (s *Site) describeAssignment() object {
	set := &s.settings
	described := object{
		"id": AssignmentID, "cmid": set.Module, "course": CourseID, "name": assignmentName, "timemodified": 0,
		"grade": s.gradeType(), "gradepenalty": bit(set.LatePenalty > 0),
		"duedate": unix(set.Due), "allowsubmissionsfromdate": 0, "cutoffdate": unix(set.CutOff),
		"timelimit":     set.TimeLimit,
		"nosubmissions": 0, "submissiondrafts": bit(set.SubmitButton),
		"sendstudentnotifications": bit(!set.NoNotifications),
		"teamsubmission":           bit(set.Teams), "requireallteammemberssubmit": 0, "teamsubmissiongroupingid": 0,
		"blindmarking": bit(set.Blind), "revealidentities": bit(s.revealed), "hidegrader": 0,
		"attemptreopenmethod": set.reopenMethod(), "maxattempts": set.Attempts, "preventsubmissionnotingroup": 0,
		"markingworkflow": bit(set.Workflow), "markingallocation": bit(set.Allocation), "markinganonymous": 0,
		"configs": s.pluginConfigs(),
	}
	if set.Release < "5" {
		delete(described, "gradepenalty")
	}
	return described
}

// pluginConfigs lists the plugins that are on. Moodle leaves out the others.
func (s *Site) pluginConfigs() (configs []object) {
	add := func(subtype, plugin string, on bool) {
		if on {
			configs = append(configs, object{"plugin": plugin, "subtype": subtype, "name": "enabled", "value": "1"})
		}
	}
	add("assignsubmission", "onlinetext", s.settings.OnlineText)
	add("assignsubmission", "file", true)
	add("assignfeedback", "comments", true)
	add("assignfeedback", "offline", true)
	add("assignfeedback", "file", !s.settings.NoFeedbackFiles)
	if s.settings.InlineComments {
		inline := object{"plugin": "comments", "subtype": "assignfeedback", "name": "commentinline", "value": "1"}
		configs = append(configs, inline)
	}
	return configs
}

func fixed(value float64, decimals int) string { return strconv.FormatFloat(value, 'f', decimals, 64) }
