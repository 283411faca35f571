package fakemoodle

import (
	"encoding/json/v2"
	"fmt"
	"net/url"
	"strconv"
)

// submitGradingForm replies with success also if the grade is locked or overridden, or the user does not exist.
func (s *Site) submitGradingForm(args arguments) (any, *failure) {
	if s.settings.NoRights {
		return nil, errNoRights
	}
	var encoded string
	_ = json.Unmarshal([]byte(args["jsonformdata"]), &encoded)
	fields, _ := url.ParseQuery(encoded)
	st := s.find(args.int("userid"))
	if st == nil {
		return []object{}, nil
	}
	attempt, _ := strconv.Atoi(fields.Get("attemptnumber"))
	f := s.openForm(st, attempt, TeacherID)
	if s.settings.Rubric && !s.isFrozen(st) {
		if fields.Has("advancedgrading") { // This is text, where the ratings would be a list.
			return nil, errType
		}
		fields.Set("grade", "") // The rubric is empty.
	}
	if !s.isFrozen(st) && !s.validGrade(fields.Get("grade")) {
		return warning("Form validation failed.", "couldnotsavegrade", "Could not save grade."), nil
	}
	s.fillForm(&f, st, fields)
	s.saveForm(st, f)
	return []object{}, nil
}

func (s *Site) validGrade(points string) bool {
	return points == "" || number(points) >= 0 && number(points) <= s.settings.Max
}

// fillForm copies the fields into a form. A field that is left out keeps its value.
func (s *Site) fillForm(f *form, st *student, fields url.Values) {
	if fields.Has("grade") {
		f.points = normalized(fields.Get("grade"))
	}
	if key := "assignfeedbackcomments_editor[text]"; fields.Has(key) {
		f.comment = fields.Get(key)
	}
	if key := fmt.Sprintf("files_%d_filemanager", st.id); fields.Has(key) && !s.settings.NoFeedbackFiles {
		draft, _ := strconv.Atoi(fields.Get(key))
		f.files = s.drafts[draft]
	}
	if fields.Has("workflowstate") && s.settings.Workflow {
		f.workflow = fields.Get("workflowstate")
	}
	flags := map[string]*bool{
		"applytoall": &f.applyToAll, "addattempt": &f.addAttempt, "sendstudentnotifications": &f.notify,
	}
	for key, flag := range flags {
		if fields.Has(key) {
			*flag = fields.Get(key) != "0" && fields.Get(key) != ""
		}
	}
}
