package fakemoodle

import (
	"encoding/json/v2"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// arguments are those of a function. A list is flattened, so that a key can be "assignmentids[0]".
type arguments map[string]string

func (a arguments) int(key string) int {
	n, _ := strconv.Atoi(a[key])
	return n
}

// lists reports whether the list with the given name contains an id.
func (a arguments) lists(name string, id int) bool {
	for key := range a {
		if strings.HasPrefix(key, name+"[") && a.int(key) == id {
			return true
		}
	}
	return false
}

// A function is one of the mobile service. The names of its parameters are separated by spaces.
type function struct {
	required, optional string
	run                func(*Site, arguments) (any, *failure)
}

func functions() map[string]function {
	return map[string]function{
		"core_webservice_get_site_info":          {"", "serviceshortnames", (*Site).siteInfo},
		"core_course_get_course_module":          {"cmid", "", (*Site).courseModule},
		"core_course_get_courses_by_field":       {"", "field value", (*Site).courses},
		"core_enrol_get_enrolled_users":          {"courseid", "options", (*Site).enrolledUsers},
		"core_files_delete_draft_files":          {"draftitemid files", "", (*Site).deleteDraftFile},
		"core_grades_get_gradable_users":         {"courseid", "groupid onlyactive", (*Site).gradableUsers},
		"core_group_get_activity_allowed_groups": {"cmid", "userid", (*Site).allowedGroups},
		"core_group_get_activity_groupmode":      {"cmid", "", (*Site).groupMode},
		"core_group_get_course_user_groups":      {"", "courseid userid groupingid", (*Site).userGroups},
		"gradereport_user_get_grade_items":       {"courseid", "userid groupid", (*Site).gradeItems},
		"tool_mobile_call_external_functions":    {"requests", "", (*Site).callSeveral},

		"mod_assign_get_assignments": {"", "courseids capabilities includenotenrolledcourses", (*Site).assignments},
		"mod_assign_list_participants": {
			"assignid groupid filter", "skip limit onlyids includeenrolments tablesort", (*Site).listParticipants,
		},
		"mod_assign_get_participant":       {"assignid userid", "embeduser", (*Site).getParticipant},
		"mod_assign_get_submissions":       {"assignmentids", "status since before", (*Site).getSubmissions},
		"mod_assign_get_submission_status": {"assignid", "userid groupid", (*Site).submissionStatus},
		"mod_assign_get_grades":            {"assignmentids", "since", (*Site).getGrades},
		"mod_assign_get_user_flags":        {"assignmentids", "", (*Site).userFlags},
		"mod_assign_get_user_mappings":     {"assignmentids", "", (*Site).userMappings},
		"mod_assign_submit_grading_form":   {"assignmentid userid jsonformdata", "", (*Site).submitGradingForm},
	}
}

func (s *Site) serveFunction(w http.ResponseWriter, r *http.Request) {
	if s.settings.ServiceOff {
		w.WriteHeader(http.StatusForbidden)
		return
	}
	if r.Form.Get("moodlewsrestformat") != "json" {
		fmt.Fprint(w, `<?xml version="1.0" encoding="UTF-8" ?><RESPONSE></RESPONSE>`)
		return
	}
	if failed := s.checkToken(r.Form.Get("wstoken")); failed != nil {
		writeJSON(w, functionJSON, failed.ofFunction())
		return
	}
	if limit := s.settings.MaxCalls; limit > 0 && r.Form.Has(fmt.Sprintf("requests[%d][function]", limit)) {
		w.WriteHeader(http.StatusGatewayTimeout)
		return
	}
	args := arguments{}
	for key := range r.Form {
		if key != "wstoken" && key != "wsfunction" && !strings.HasPrefix(key, "moodlews") {
			args[key] = r.Form.Get(key)
		}
	}
	reply, failed := s.call(r.Form.Get("wsfunction"), args)
	if failed != nil {
		reply = failed.ofFunction()
	}
	writeJSON(w, functionJSON, reply)
}

func (s *Site) call(name string, args arguments) (any, *failure) {
	if name == "core_grades_update_grades" {
		return nil, errAccess
	}
	f, found := functions()[name]
	if !found {
		return nil, errNoRecord
	}
	if !f.accepts(args) {
		return nil, errParameter
	}
	for _, key := range []string{"assignid", "assignmentid"} {
		if _, given := args[key]; given && args.int(key) != AssignmentID {
			return nil, errNoAssignment
		}
	}
	if _, given := args["cmid"]; given && args.int("cmid") != s.settings.Module {
		return nil, errNoRecord
	}
	return f.run(s, args)
}

// accepts reports whether args has every required parameter, and no unknown one.
func (f function) accepts(args arguments) bool {
	given := map[string]bool{}
	for key := range args {
		name, _, _ := strings.Cut(key, "[")
		given[name] = true
	}
	for name := range strings.FieldsSeq(f.required) {
		if !given[name] {
			return false
		}
	}
	known := strings.Fields(f.required + " " + f.optional)
	maps.DeleteFunc(given, func(name string, _ bool) bool { return slices.Contains(known, name) })
	return len(given) == 0
}

// callSeveral makes the calls of one request, and stops at the first that fails.
func (s *Site) callSeveral(args arguments) (any, *failure) {
	var responses []object
	defer func() { s.givesRawText = false }()
	for i := 0; ; i++ {
		name, given := args[fmt.Sprintf("requests[%d][function]", i)]
		if !given {
			break
		}
		s.givesRawText = args.int(fmt.Sprintf("requests[%d][settingraw]", i)) == 1
		reply, failed := s.call(name, decodeArguments(args[fmt.Sprintf("requests[%d][arguments]", i)]))
		if failed != nil {
			responses = append(responses, object{"error": true, "exception": encode(failed.ofCall())})
			break
		}
		responses = append(responses, object{"error": false, "data": encode(reply)})
	}
	return object{"responses": responses}, nil
}

// decodeArguments flattens the arguments in a JSON object. Invalid JSON has none.
func decodeArguments(text string) arguments {
	var fields object
	_ = json.Unmarshal([]byte(text), &fields)
	args := arguments{}
	for key, value := range fields {
		args.add(key, value)
	}
	return args
}

func (a arguments) add(key string, value any) {
	switch value := value.(type) {
	case []any:
		for i, element := range value {
			a.add(fmt.Sprintf("%s[%d]", key, i), element)
		}
	case object:
		for name, field := range value {
			a.add(key+"["+name+"]", field)
		}
	case bool:
		a[key] = strconv.Itoa(bit(value))
	case string:
		a[key] = value
	default:
		a[key] = encode(value)
	}
}
