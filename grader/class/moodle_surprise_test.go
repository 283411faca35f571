package class

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/testing/fakemoodle"
)

// duringWrite changes the site after send has last read a student, and before it saves the form.
func (c mirroredClass) duringWrite(change func()) {
	c.site.Before(once(saveForm, func() fakemoodle.Action {
		change()
		return fakemoodle.Proceed
	}))
}

// surprises sends or verifies, and returns the surprises that are then open.
func (c mirroredClass) surprises(how gradeplan.Choices) []moodleroute.Surprise {
	c.t.Helper()
	_, verified, err := c.trySend(c.t.Context(), how)
	if err != nil || verified.Surprises != nil && verified.HasArrived() {
		c.t.Fatalf("error %v, or all has arrived despite %+v", err, verified.Surprises)
	}
	return verified.Surprises
}

func TestNobodyIsWrittenAfterASurprise(t *testing.T) {
	type settings = fakemoodle.Settings
	set := func(edit func(*settings)) func(*fakemoodle.Site, int) {
		return func(site *fakemoodle.Site, _ int) { site.Change(edit) }
	}
	for want, change := range map[string]func(site *fakemoodle.Site, ada int){
		"the grade in the gradebook: none -> 50, and not 100": set(func(s *settings) { s.Factor = 0.5 }),
		"the grade in the gradebook: none -> 90, and not 100": set(func(s *settings) { s.LatePenalty = 10 }),
		"the newest attempt: 1 -> 2":                          set(func(s *settings) { s.Attempts = 3 }),
		`the feedback file "a.pdf": 500000 bytes -> none`:     set(func(s *settings) { s.MaxBytes = 400_000 }),
		`the comment: none -> "a"`: func(s *fakemoodle.Site, id int) {
			s.TypeComment(id, "a")
		},
		`the outcome "Style": none -> 3`:                    func(s *fakemoodle.Site, id int) { s.Rate(id, 3) },
		"the annotated PDF file: none -> there":             func(s *fakemoodle.Site, id int) { s.Annotate(id, "a") },
		"the grade of attempt 1: none -> none, and not 100": func(s *fakemoodle.Site, id int) { s.Lock(id, true) },
	} {
		t.Run(want, func(t *testing.T) {
			c, ada, ben := newGradedClass(t, settings{Outcome: true})
			scan := strings.Repeat("a", 500_000)
			c.site.AddFeedbackFile(ada, "a.pdf", scan)
			c.duringWrite(func() { change(c.site, ada) })
			found := c.surprises(gradeplan.Choices{ZeroMissing: true})
			if len(found) != 1 || !slices.Contains(found[0].Changes, want) {
				t.Fatalf("got %+v", found)
			}
			c.want(ben, "/ 0 []")
			kept := folder.Folder(c.plan.Out).BeforeSend(found[0].Kept)
			if file, err := os.ReadFile(filepath.Join(kept, "files", "a.pdf")); string(file) != scan {
				t.Errorf("the colleague's file is not kept: %v", err)
			}
		})
	}
}

func TestASurpriseOfAnyMemberOfAGroupIsFound(t *testing.T) {
	for victim := range 3 {
		t.Run(fmt.Sprint("member ", victim), func(t *testing.T) {
			c, ada, ben := newGradedClass(t, fakemoodle.Settings{Teams: true})
			members := []int{ada, ben, c.site.Enroll(fakemoodle.Student{First: "Cy", Group: "Red"})}
			c.mustBatch()
			c.duringWrite(func() { c.site.Lock(members[victim], true) })
			if found := c.surprises(gradeplan.Choices{}); len(found) != 1 {
				t.Errorf("got %+v, want one surprise", found)
			}
		})
	}
}

func TestOnlyAnAnswerForTheStudentEndsASurprise(t *testing.T) {
	for name, answer := range map[string]gradeplan.Choices{
		"accept":  {Verify: true, Accept: []string{"u5"}},
		"replace": {Replace: []string{"u5"}},
	} {
		t.Run(name, func(t *testing.T) {
			c, ada, ben := newGradedClass(t, fakemoodle.Settings{})
			c.duringWrite(func() { c.site.TypeComment(ada, "late") })
			for _, how := range []gradeplan.Choices{
				{ZeroMissing: true}, {ZeroMissing: true}, {ZeroMissing: true, Replace: []string{"all"}},
				{Verify: true, Accept: []string{"u6"}},
			} {
				if found := c.surprises(how); len(found) != 1 || c.site.Count(saveForm) != 1 {
					t.Fatalf("with %+v: %d writes, and the surprises %+v", how, c.site.Count(saveForm), found)
				}
			}
			if found := c.surprises(answer); found != nil {
				t.Fatalf("got %+v after the answer", found)
			}
			c.handIn(ben, "first")
			c.mustBatch()
			c.send(true)
			c.want(ben, "100/100 0 [feedback.html]")
		})
	}
}

func TestTheClassIsReadAgainAfterTheLastWrite(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{})
	c.site.After(func(r fakemoodle.Request) fakemoodle.Action {
		if r.Is(saveForm) && c.site.Count(saveForm) == 2 {
			c.site.TypeGrade(ada, "55")
		}
		return fakemoodle.Proceed
	})
	c.send(false)
}

func TestANonEditingTeacherSendsGradesButNotToARubric(t *testing.T) {
	c, ada, ben := newGradedClass(t, fakemoodle.Settings{NonEditing: true, Rubric: true})
	c.site.TypeGrade(ada, "10")
	replaceAll := gradeplan.Choices{ZeroMissing: true, Replace: []string{"all"}}
	if _, _, err := c.trySend(t.Context(), replaceAll); !errors.Is(err, moodle.ErrRubric) {
		t.Errorf("got %v", err)
	}
	c.want(ada, "10/10 0 []")
	c.site.Change(func(s *fakemoodle.Settings) { s.Rubric = false })
	c.send(true, "all")
	c.want(ada, "100/100 0 [feedback.html]")
	c.want(ben, "0/0 0 []")
}

func TestAStudentWhomMoodleRefusesIsListed(t *testing.T) {
	for _, hasTeams := range []bool{false, true} {
		t.Run(fmt.Sprint("teams: ", hasTeams), func(t *testing.T) {
			c, ada, ben := newGradedClass(t, fakemoodle.Settings{Teams: hasTeams})
			c.handIn(ben, "first")
			c.site.ChangeStudent(ada, func(s *fakemoodle.Student) { s.Unconfirmed = true })
			c.mustBatch()
			c.wantNote(c.send(false), moodleroute.Unreadable)
			c.want(ada, "/ 0 []")
			c.want(ben, "100/100 0 [feedback.html]")
		})
	}
}

func TestAHiddenGradeColumnCostsNoAttempt(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 5, NoGradeColumn: true})
	c.wantNote(c.send(true), moodleroute.GradebookUnseen)
	c.send(true)
	c.want(ada, "100/100 1 [feedback.html]")
}

func TestAFileAboveTheCoursesLimitKeepsThePageOut(t *testing.T) {
	for size, want := range map[int]string{400_000: "[a.pdf feedback.html]", 400_001: "[a.pdf]"} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			c, ada, _ := newGradedClass(t, fakemoodle.Settings{})
			c.site.AddFeedbackFile(ada, "a.pdf", strings.Repeat("a", size))
			c.site.Change(func(s *fakemoodle.Settings) { s.MaxBytes = 400_000 })
			if isListed := slices.Contains(c.send(true), moodleroute.PageEndangersFile); isListed != (size > 400_000) {
				t.Errorf("listed: %t", isListed)
			}
			c.want(ada, "100/100 0 "+want)
		})
	}
}

func TestAPageThatMoodleDropsIsListedAndStopsNobody(t *testing.T) {
	c, _, ben := newGradedClass(t, fakemoodle.Settings{MaxBytes: 100})
	c.wantNote(c.send(false), moodleroute.PageRefused)
	c.want(ben, "0/0 0 []")
}

func TestAnEditedPageStaysAndADeletedOneIsSentAgain(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{})
	c.send(true)
	c.site.RemoveFeedbackFile(ada, "feedback.html")
	c.send(true)
	c.want(ada, "100/100 0 [feedback.html]")

	edited := strings.Replace(c.site.Record(ada).Files["feedback.html"], "</body>", "See me.</body>", 1)
	c.site.AddFeedbackFile(ada, "feedback.html", edited)
	c.decideOnFirst(decision.Adjustment{Points: points(90).Points})
	c.wantNote(c.send(true), moodleroute.EditedPage)
	c.want(ada, "90/90 0 [feedback.html isrgrade-feedback.html]")
	if c.site.Record(ada).Files["feedback.html"] != edited {
		t.Error("the edited page has changed")
	}
}

func TestAnUneditedPageOfAnOlderReleaseIsReplaced(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{})
	file := filepath.Join(c.plan.Out, folder.PageFolder, "u5.html")
	page, _ := os.ReadFile(file)
	old, _, isFound := strings.Cut(string(page), "<!-- isrgrade sha256:")
	if err := os.WriteFile(file, []byte(old), 0o600); err != nil || !isFound {
		t.Fatal(err, isFound)
	}
	c.site.AddFeedbackFile(ada, "feedback.html", old)
	c.decideOnFirst(points(90))
	c.send(true)
	c.want(ada, "90/90 0 [feedback.html]")
}

func TestACommentStaysAsItIs(t *testing.T) {
	for _, comment := range []string{"<details>Line 3</details>", ""} {
		t.Run(comment, func(t *testing.T) {
			c, ada, _ := newGradedClass(t, fakemoodle.Settings{OnlineText: true})
			c.site.TypeComment(ada, comment)
			c.site.HandIn(ada, fakemoodle.Work{Files: fakemoodle.Files{"a.sh": scriptWith()}, Text: "my text"})
			c.site.Change(func(s *fakemoodle.Settings) { s.InlineComments = true })
			c.mustBatch()
			c.send(true)
			if r := c.site.Record(ada); r.Comment != comment || r.Grade == "" {
				t.Errorf("the comment is %q, and the grade %q", r.Comment, r.Grade)
			}
		})
	}
}

func TestAGroupsWriteCopiesNoRatingOrAnnotation(t *testing.T) {
	for name, mark := range map[string]func(site *fakemoodle.Site, ada int){
		"an outcome":  func(site *fakemoodle.Site, ada int) { site.Rate(ada, 3) },
		"annotations": func(site *fakemoodle.Site, ada int) { site.Annotate(ada, "line 3") },
	} {
		t.Run(name, func(t *testing.T) {
			c, ada, ben := newGradedClass(t, fakemoodle.Settings{Teams: true, Outcome: true})
			mark(c.site, ada)
			c.send(true)
			if r := c.site.Record(ben); r.Rating != 0 || r.Annotations != "" || r.Grade != "100" {
				t.Errorf("Ben has the rating %d, the annotations %q and the grade %q", r.Rating, r.Annotations, r.Grade)
			}
		})
	}
}

func TestAPageHasTheNameOnceItIsRevealed(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Blind: true})
	c.site.Reveal()
	c.send(true)
	if page := c.site.Seen(ada).Files["feedback.html"]; !strings.Contains(page, "Ada Example") {
		t.Error("the page lacks the name")
	}
}

func TestSendNamesAStudentAsTheOtherCommandsDo(t *testing.T) {
	for _, hasTeams := range []bool{false, true} {
		t.Run(fmt.Sprint("teams: ", hasTeams), func(t *testing.T) {
			c, _, _ := newGradedClass(t, fakemoodle.Settings{Teams: hasTeams})
			c.site.Worksheet() // Moodle now makes the participant numbers.
			c.mustBatch()
			planned, _, err := c.trySend(t.Context(), gradeplan.Choices{})
			if it := planned.Plan.Items[0]; err != nil || it.ShownID != "u5" || it.Key() != "u5" {
				t.Errorf("Ada is %q and %q; error %v", it.ShownID, it.Key(), err)
			}
		})
	}
}

func TestAWriteWaitsForARateLimit(t *testing.T) {
	c, ada, _ := newGradedClass(t, fakemoodle.Settings{Attempts: 5})
	c.site.Before(once(saveForm, func() fakemoodle.Action { return fakemoodle.Busy }))
	c.send(true)
	c.want(ada, "100/100 1 [feedback.html]")
}

func TestAClassIsWrittenFourAtATimeWithFewRequests(t *testing.T) {
	c, _, _ := newGradedClass(t, fakemoodle.Settings{})
	const size = 9
	for i := range size - 1 {
		c.handIn(c.site.Enroll(fakemoodle.Student{First: fmt.Sprint("S", i)}), "first")
	}
	c.mustBatch()
	// After the first write, each one waits until three others are under way.
	var mutex sync.Mutex
	count, full := 0, make(chan struct{})
	c.site.Before(func(r fakemoodle.Request) fakemoodle.Action {
		if !r.Is(saveForm) {
			return fakemoodle.Proceed
		}
		mutex.Lock()
		count++
		isFirst, together := count == 1, full
		if count%4 == 1 {
			close(full)
			full = make(chan struct{})
		}
		mutex.Unlock()
		select {
		case <-together:
		case <-time.After(time.Minute):
			t.Errorf("a write has no company; it is the first: %t", isFirst)
		}
		return fakemoodle.Proceed
	})
	c.site.ClearRequests()
	if _, verified, err := c.trySend(t.Context(), gradeplan.Choices{}); err != nil || !verified.HasArrived() {
		t.Fatal(err, verified.Unsent)
	}
	const forTheClass = 2*10 + 1 // It is read twice, and the course's limit once.
	if requests, areas := len(c.site.Requests()), c.site.DraftAreas(); requests > forTheClass+4*size || areas > 4 {
		t.Errorf("%d requests and %d draft areas for %d students", requests, areas, size)
	}
	for user := 7; user < 7+size-1; user++ {
		files := c.site.Record(user).Files
		if len(files) != 1 || !strings.Contains(files["feedback.html"], fmt.Sprint("S", user-7, " Example")) {
			t.Errorf("user %d has %d files, or another's page", user, len(files))
		}
	}
}

func TestWorkThatMoodleDoesNotGiveGetsNoZeroAndStopsNobody(t *testing.T) {
	for name, edit := range map[string]func(*fakemoodle.Student){
		"its files are lost":        func(s *fakemoodle.Student) { s.LostFiles = true },
		"its status cannot be read": func(s *fakemoodle.Student) { s.Unconfirmed = true },
	} {
		t.Run(name, func(t *testing.T) {
			c, ada, ben := newGradedClass(t, fakemoodle.Settings{Attempts: 3, Reopen: "manual"})
			c.handIn(ben, "first")
			c.site.AllowAttempt(ben)
			c.site.ChangeStudent(ben, edit)
			c.mustBatch()
			book, err := grades.Read(c.plan.Out)
			listed := fmt.Sprint(book.HandedInNoProgram())
			if err != nil || !strings.Contains(listed, "cannot be read") {
				t.Errorf("got %v, %v", listed, err)
			}
			c.send(false)
			c.want(ada, "100/100 0 [feedback.html]")
			c.want(ben, "/ 1 []")
		})
	}
}

func TestIDsStayForATeacherWhoMayNotReadTheNumbers(t *testing.T) {
	c, ada, ben := newGradedClass(t, fakemoodle.Settings{})
	c.site.Worksheet()
	c.handIn(ben, "first")
	c.mustBatch()
	ids := slices.Sorted(maps.Keys(c.results()))
	c.site.Change(func(s *fakemoodle.Settings) { s.NonEditing = true })
	c.mustBatch()
	if now := slices.Sorted(maps.Keys(c.results())); !slices.Equal(now, ids) || ids[0] != "7" {
		t.Errorf("the ids %v have become %v", ids, now)
	}
	c.send(true)
	c.want(ada, "100/100 0 [feedback.html]")
	c.want(ben, "100/100 0 [feedback.html]")
}
