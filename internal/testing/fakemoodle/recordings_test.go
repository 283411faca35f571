package fakemoodle

import (
	"encoding/json/v2"
	"fmt"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// The students of [recordedClass].
const ada, ben, cy, dee = 5, 6, 7, 8

// recordedClass sets up a class like that of the recordings.
func recordedClass(t *testing.T, settings Settings) client {
	settings.Max, settings.Due = 20, time.Now().Add(-time.Hour)
	c := start(t, settings)
	c.Enroll(Student{First: "Ada", Group: "Red"})
	c.Enroll(Student{First: "Ben", Group: "Red"})
	c.Enroll(Student{First: "Cy", Due: time.Now()})
	c.Enroll(Student{First: "Dee", Extension: time.Now()})
	c.HandIn(ada, Work{Files: Files{"leader.c": "int a;"}})
	return c
}

// A scene repeats the request of a recording.
type scene struct {
	settings Settings
	play     func(client) reply
}

func calling(function, form string) func(client) reply {
	return func(c client) reply { return c.call(function, form) }
}

func afterGrading(function, form string) func(client) reply {
	return func(c client) reply {
		c.submitWithPage(ada, "attemptnumber=-1&grade=10")
		return c.call(function, form)
	}
}

func logIn(password, service string) func(client) reply {
	form := url.Values{"username": {Username}, "password": {password}, "service": {service}}
	return func(c client) reply { return c.must(c.postForm(c.URL+"/login/token.php", form.Encode())) }
}

func sceneOfEachRecording() map[string]scene {
	const (
		ours        = "assignmentids[0]=7"
		submissions = "mod_assign_get_submissions"
		status      = "mod_assign_get_submission_status"
		participant = "mod_assign_get_participant"
		writing     = "mod_assign_submit_grading_form"
	)
	reopening := Settings{Attempts: 3, NoNotifications: true}
	list := calling("mod_assign_list_participants", "assignid=7&groupid=0&filter=")
	scenes := map[string]scene{
		"get_assignments":   {play: calling("mod_assign_get_assignments", "courseids[0]=2")},
		"get_course_module": {play: calling("core_course_get_course_module", "cmid=42")},
		"site_info":         {play: calling("core_webservice_get_site_info", "")},
		"get_grade_items":   {play: afterGrading("gradereport_user_get_grade_items", "courseid=2&userid=5")},
		"get_grades":        {play: afterGrading("mod_assign_get_grades", ours)},
		"get_user_flags":    {play: calling("mod_assign_get_user_flags", ours)},

		"get_participant-ada":          {play: calling(participant, "assignid=7&userid=5")},
		"get_participant-cy":           {play: calling(participant, "assignid=7&userid=7")},
		"get_participant-eli":          {play: calling(participant, "assignid=7&userid=6")},
		"get_participant-fay":          {play: calling(participant, "assignid=7&userid=8")},
		"get_participant-filtered-out": {Settings{StatusFilter: true}, calling(participant, "assignid=7&userid=5")},
		"list_participants":            {play: list},
		"list_participants-blind":      {Settings{Blind: true}, list},
		"list_participants-team":       {Settings{Teams: true}, list},

		"get_submission_status-override": {play: calling(status, "assignid=7&userid=7")},
		"get_submission_status-student":  {play: afterGrading(status, "assignid=7&userid=5")},
		"get_submission_status-reopened": {reopening, afterGrading(status, "assignid=7&userid=5")},
		"get_submissions":                {play: calling(submissions, ours)},
		"get_submissions-reopened":       {reopening, afterGrading(submissions, ours)},
		"get_submissions-team":           {Settings{Teams: true}, calling(submissions, ours)},

		"submit_grading_form":            {play: func(c client) reply { return c.submitWithPage(ada, "grade=11.55") }},
		"submit_grading_form-grade-only": {play: calling(writing, gradingForm(ada, "grade=12"))},
		"submit_grading_form-invalid":    {play: calling(writing, gradingForm(ada, "grade=21"))},

		"error-no-rights":        {Settings{NoRights: true}, calling(writing, gradingForm(ada, "grade=1"))},
		"error-not-in-service":   {play: calling("core_grades_update_grades", "")},
		"error-parameter":        {play: calling("mod_assign_get_grades", "")},
		"error-token":            {play: calling("core_webservice_get_site_info", "wstoken=wrong")},
		"error-unknown-function": {play: calling("mod_assign_nonesuch", "")},
		"unknown-assignment":     {play: calling(submissions, "assignmentids[0]=999")},
		"warning-no-grades":      {play: calling("mod_assign_get_grades", ours)},
		"warning-no-rights":      {Settings{NoRights: true}, calling(submissions, ours)},
	}
	for name, play := range otherScenes() {
		scenes[name] = scene{play: play}
	}
	return scenes
}

func otherScenes() map[string]func(client) reply {
	return map[string]func(client) reply{
		"call_external_functions": calling("tool_mobile_call_external_functions",
			`requests[0][function]=mod_assign_get_participant&requests[0][arguments]={"assignid":7,"userid":5}`),
		"get_user_mappings": func(c client) reply {
			c.Worksheet()
			return c.call("mod_assign_get_user_mappings", "assignmentids[0]=7")
		},
		"public_config": func(c client) reply {
			const body = `[{"index":0,"methodname":"tool_mobile_get_public_config","args":{}}]`
			return c.must(c.post(c.URL+"/lib/ajax/service-nologin.php", "application/json", body))
		},
		"token-ok":           logIn(Password, "moodle_mobile_app"),
		"token-bad_password": logIn("wrong", "moodle_mobile_app"),
		"token-bad_service":  logIn(Password, "other"),

		"download-post":        func(c client) reply { return c.download("", "token="+c.Token()) },
		"download-gone":        func(c client) reply { return c.download("x", "token="+c.Token()) },
		"download-no_token":    func(c client) reply { return c.download("", "") },
		"download-wrong_token": func(c client) reply { return c.download("", "token=wrong") },

		"upload":                  func(c client) reply { return c.upload(0, "a.html", "a") },
		"upload-same-name":        func(c client) reply { return c.upload(c.draft("a.html", "a"), "a.html", "b") },
		"upload-too-big":          func(c client) reply { return c.upload(0, "a", strings.Repeat("a", 3_000_000)) },
		"upload-above-post-limit": func(c client) reply { return c.upload(0, "a", strings.Repeat("a", 8_400_000)) },
	}
}

// unused has the fields that the fake leaves out, because grading has no use for them.
var unused = strings.Fields(`
	added advancedfeatures agedigitalconsentverification authinstructions authloginviaemail authnoneenabled author
	autolang avscantime categoryid completion completionexpected completionpassgrade completionsubmit completionview
	country downloadcontent feedbackformat firstaccess forgottenpasswordurl gradecat gradedatesubmitted
	gradehiddenbydate gradingduedate gradingsummary guestlogin indent intro introattachments introfiles introformat
	lang langlist langmenu lastaccess license limitconcurrentlogins locale maintenancemessage mobilecssurl
	percentageformatted policyagreed profileimageurl profileimageurlsmall rangeformatted registerauth
	rememberusername requiresubmissionstatement score sendlatenotifications sendnotifications showdescription
	sitecalendartype siteid source submissionattachments supportavailability supportpage theme
	tool_mobile_androidappid tool_mobile_disabledfeatures tool_mobile_iosappid tool_mobile_minimumversion
	tool_mobile_qrcodetype tool_mobile_setuplink usercalendartype usercanmanageownfiles userhomepage userpictureurl
	userprivateaccesskey userquota visibleold visibleoncoursepage weightformatted weightraw`)

func TestTheRepliesHaveTheShapesOfTheRecordings(t *testing.T) {
	files, _ := filepath.Glob("../../../../shared/moodle/replies/*.json")
	if files == nil {
		t.Skip("the recordings are not beside the repository")
	}
	scenes := sceneOfEachRecording()
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".json")
		t.Run(name, func(t *testing.T) {
			scene, found := scenes[name]
			if !found {
				t.Skip("the recording is newer than this test")
			}
			compareWithRecording(t, scene.play(recordedClass(t, scene.settings)), file)
		})
	}
}

func compareWithRecording(t *testing.T, got reply, file string) {
	var recording struct {
		Status      int    `json:"status"`
		ContentType string `json:"content_type"`
		Response    any    `json:"response"`
	}
	text, _ := os.ReadFile(file)
	if err := json.Unmarshal(text, &recording); err != nil {
		t.Fatal(err)
	}
	if got.status != recording.Status || got.contentType != recording.ContentType {
		t.Errorf("got %d %s, want %d %s", got.status, got.contentType, recording.Status, recording.ContentType)
	}
	var response any
	if json.Unmarshal([]byte(got.body), &response) != nil {
		response = got.body // a download
	}
	fake, real := shape{}, shape{}
	fake.add("", response)
	real.add("", recording.Response)
	for _, field := range slices.Sorted(maps.Keys(fake)) {
		if !real[field] {
			t.Errorf("only the fake has %s", field)
		}
	}
	for _, field := range slices.Sorted(maps.Keys(real)) {
		if !fake[field] {
			t.Errorf("only the recording has %s", field)
		}
	}
}

// A shape is the set of the paths in a JSON value, each with its type, or with its value if that is a code.
// A null counts as absent.
type shape map[string]bool

func (s shape) add(path string, value any) {
	switch value := value.(type) {
	case nil:
	case []any:
		s[path+" list"] = true
		for _, element := range value {
			s.add(path+"[]", element)
		}
	case object:
		for key, field := range value {
			if !slices.Contains(unused, key) {
				s.add(path+"."+key, field)
			}
		}
	default:
		if strings.HasSuffix(path, "code") || strings.HasSuffix(path, "exception") {
			s[fmt.Sprint(path, " ", value)] = true
		} else {
			s[fmt.Sprintf("%s %T", path, value)] = true
		}
	}
}
