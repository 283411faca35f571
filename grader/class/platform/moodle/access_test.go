package moodle

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"isrgrade/internal/testing/fakemoodle"
)

// sectionsOf returns a site on which Ada is in the section A, Ben in B, and Cy in none. Only Ben has handed in.
func sectionsOf(t *testing.T, settings fakemoodle.Settings) *Client {
	settings.NonEditing = true
	site := fakemoodle.Start(settings)
	t.Cleanup(site.Close)
	site.Enroll(fakemoodle.Student{First: "Ada", Section: "A"})
	site.Enroll(fakemoodle.Student{First: "Ben", Section: "B", Allocated: true})
	site.Enroll(fakemoodle.Student{First: "Cy"})
	site.HandIn(ben, fakemoodle.Work{Files: fakemoodle.Files{"a.c": "a"}})
	return NewClient(site.URL, site.Token())
}

func TestWhatAnAssistantSeesOfTheClass(t *testing.T) {
	type settings = fakemoodle.Settings
	const only = "Moodle shows this account only the students"
	for name, c := range map[string]struct {
		settings   settings
		part, want string // want has the state of each listed student's due date
	}{
		"no groups":   {settings{}, "", "read read read"},
		"one section": {settings{Section: "B"}, only + ` of "B"`, "read"},
		"the course forces separate groups": {
			settings{Section: "B", GroupMode: "none", CourseGroupMode: "separate", ForcesGroupMode: true},
			only + ` of "B"`, "read",
		},
		"the course forces no groups": {settings{Section: "B", ForcesGroupMode: true}, "", "read read read"},
		"two sections":                {settings{Section: "A,B"}, only + ` of "A" and "B"`, `read "A"`},
		"visible groups":              {settings{Section: "B", GroupMode: "visible"}, "", `"B" read "B"`},
		"visible, and in none":        {settings{GroupMode: "visible"}, "", `read "A" "A"`},
		"visible, and a filter": {
			settings{Section: "B", GroupMode: "visible", StatusFilter: true}, "", `"B" filter "B"`,
		},
		"only a filter":          {settings{StatusFilter: true}, "", "read filter read"},
		"may access all groups":  {settings{Section: "B", AllGroups: true}, "", "read read read"},
		"is the marker of a few": {settings{Workflow: true, Allocation: true}, only + " whose marker it is", "read"},
	} {
		t.Run(name, func(t *testing.T) {
			client := sectionsOf(t, c.settings)
			class := classOf(t, client)
			dates, causes, err := client.DueDates(t.Context(), class.Assignment, class.Students...)
			var got []string
			for _, s := range class.Students {
				switch _, isRead := dates[s.UserID]; {
				case isRead:
					got = append(got, "read")
				case errors.Is(causes[s.UserID], ErrFilteredOut):
					got = append(got, "filter")
				default:
					got = append(got, strings.TrimPrefix(fmt.Sprint(causes[s.UserID]), ErrOtherGroup.Error()+": "))
				}
			}
			if err != nil || strings.Join(got, " ") != c.want || class.Part() != c.part {
				t.Errorf("got %v, %q and the error %v", got, class.Part(), err)
			}
		})
	}
}

func TestWhyAnAssistantSeesNobody(t *testing.T) {
	_, err := sectionsOf(t, fakemoodle.Settings{GroupMode: "separate"}).Assignment(t.Context(), 42)
	if !errors.Is(err, ErrNoGroup) {
		t.Errorf("in no group: got %v", err)
	}
	_, err = sectionsOf(t, fakemoodle.Settings{Section: "C"}).Class(t.Context(), 42)
	if !errors.Is(err, ErrNoStudents) || !strings.Contains(err.Error(), `"C"`) {
		t.Errorf("in an empty group: got %v", err)
	}
}

func TestAStudentOfAnotherGroupIsNotTakenForSuspended(t *testing.T) {
	for seesSuspended, want := range map[bool]Flag{false: No, true: Unknown} {
		settings := fakemoodle.Settings{Section: "A", GroupMode: "none", CourseGroupMode: "separate"}
		settings.SeesSuspended = seesSuspended
		class := classOf(t, sectionsOf(t, settings))
		if own, other := class.Student(ada).IsSuspended, class.Student(ben).IsSuspended; own != No || other != want {
			t.Errorf("if she may see suspended users (%t): got %v and %v", seesSuspended, own, other)
		}
	}
}
