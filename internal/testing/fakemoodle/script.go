package fakemoodle

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
)

// ScriptCommand returns the command "moodle" for testscript. Its first use in a script must be "moodle start", which
// sets $MOODLE to the assignment's address, $MOODLE_TOKEN to a valid token, and $XDG_CONFIG_HOME to $WORK/config.
//
//	start FIELD=VALUE...          start a site with these fields of Settings, such as Max=20 Due=-24h Teams=true
//	set FIELD=VALUE...            change the settings
//	enroll NAME FIELD=VALUE...    add a Student with this first name, by which the other commands refer to her
//	change NAME FIELD=VALUE...    change a Student
//	hand-in NAME FILE... FIELD=VALUE...
//	                              hand in files as Work; FILE:PATH gives one another name
//	remove NAME, attempt NAME     remove the work, or allow another attempt
//	re-enroll NAME                drop the course, and enroll again
//	grade NAME POINTS, comment NAME TEXT, feedback NAME FILE
//	                              let the colleague type a grade or a comment, or add a file
//	lock NAME, unlock NAME, override NAME POINTS, workflow NAME STATE, reveal
//	gradebook                     print a line such as "Ada 79.09" or "Ben -" for each student
//	record NAME, seen NAME        print the student's Record or View, and then the feedback files
//	worksheet FILE, zip FILE, upload FILE
//	                              download or upload the files of the browser
//	expire, advance DURATION      let the token expire and set $NEW_TOKEN, or move the clock
//	requests                      print the function of each request since the last such command
//	before FUNCTION N ACTION, after FUNCTION N ACTION
//	                              act once, at the Nth request for a function from now on; the action is drop,
//	                              fail, empty, truncate, busy, or one of the commands that change the site
//
// A time is written as in RFC 3339, or as its distance from now.
func ScriptCommand() func(*testscript.TestScript, bool, []string) {
	var scripts sync.Map
	return func(ts *testscript.TestScript, negated bool, args []string) {
		if negated || len(args) == 0 {
			ts.Fatalf("usage: moodle COMMAND ARG...")
		}
		if args[0] == "start" {
			scripts.Store(ts, startScript(ts, args[1:]))
			return
		}
		started, ok := scripts.Load(ts)
		if !ok {
			ts.Fatalf("moodle start must come first")
		}
		started.(*script).run(args[0], args[1:])
	}
}

// A script is the site of one script.
type script struct {
	*Site
	ts    *testscript.TestScript
	names []string // in the order of the user ids
}

func startScript(ts *testscript.TestScript, args []string) *script {
	var settings Settings
	ts.Check(setFields(&settings, time.Now(), args))
	site := Start(settings)
	ts.Defer(site.Close)
	ts.Setenv("MOODLE", site.Address())
	ts.Setenv("MOODLE_TOKEN", site.Token())
	ts.Setenv("XDG_CONFIG_HOME", filepath.Join(ts.Getenv("WORK"), "config"))
	return &script{Site: site, ts: ts}
}

func (s *script) run(command string, args []string) {
	switch command {
	case "enroll":
		student := Student{First: s.arg(args, 0)}
		s.ts.Check(setFields(&student, s.Now(), args[1:]))
		s.Enroll(student)
		s.names = append(s.names, args[0])
	case "gradebook":
		for i, name := range s.names {
			fmt.Fprintln(s.ts.Stdout(), name, cmp.Or(s.Record(firstUserID+i).Gradebook, "-"))
		}
	case "record":
		s.print(s.Record(s.user(args)))
	case "seen":
		s.print(s.Seen(s.user(args)))
	case "worksheet":
		s.ts.Check(os.WriteFile(s.ts.MkAbs(s.arg(args, 0)), s.Worksheet(), 0o666))
	case "zip":
		s.ts.Check(os.WriteFile(s.ts.MkAbs(s.arg(args, 0)), s.Zip(), 0o666))
	case "upload":
		s.ts.Check(s.UploadWorksheet([]byte(s.ts.ReadFile(s.arg(args, 0)))))
	case "requests":
		out := s.ts.Stdout()
		for _, request := range s.Requests() {
			fmt.Fprintln(out, request.Function)
		}
		s.ClearRequests()
	case "before":
		s.Before(s.hook(args))
	case "after":
		s.After(s.hook(args))
	default:
		s.change(command, args)()
		s.ts.Setenv("NEW_TOKEN", s.Token())
	}
}

// change checks a command that changes the site, and returns the function that does so. That function does not use
// the script, so a hook can call it.
func (s *script) change(command string, args []string) func() {
	now := s.Now()
	switch command {
	case "set":
		s.ts.Check(setFields(new(Settings), now, args))
		return func() { s.Change(func(settings *Settings) { _ = setFields(settings, now, args) }) }
	case "reveal":
		return s.Reveal
	case "expire":
		return s.ExpireToken
	case "advance":
		by, err := time.ParseDuration(s.arg(args, 0))
		s.ts.Check(err)
		return func() { s.Advance(by) }
	}
	return s.changeStudent(command, s.user(args), args[1:])
}

func (s *script) changeStudent(command string, id int, args []string) func() {
	now := s.Now()
	typed := map[string]func(int, string){
		"grade": s.TypeGrade, "comment": s.TypeComment, "override": s.Override, "workflow": s.SetWorkflowState,
	}
	switch command {
	case "change":
		s.ts.Check(setFields(new(Student), now, args))
		return func() { s.ChangeStudent(id, func(st *Student) { _ = setFields(st, now, args) }) }
	case "hand-in":
		work := s.work(args)
		return func() { s.HandIn(id, work) }
	case "remove":
		return func() { s.RemoveWork(id) }
	case "re-enroll":
		return func() { s.Reenroll(id) }
	case "attempt":
		return func() { s.AllowAttempt(id) }
	case "lock", "unlock":
		return func() { s.Lock(id, command == "lock") }
	case "feedback":
		content := s.ts.ReadFile(s.arg(args, 0))
		return func() { s.AddFeedbackFile(id, filepath.Base(args[0]), content) }
	}
	if typed[command] == nil {
		s.ts.Fatalf("moodle has no command %q", command)
	}
	text := s.arg(args, 0)
	return func() { typed[command](id, text) }
}

func (s *script) work(args []string) Work {
	work := Work{Files: Files{}}
	for _, arg := range args {
		if strings.Contains(arg, "=") {
			s.ts.Check(setFields(&work, s.Now(), []string{arg}))
			continue
		}
		file, path, _ := strings.Cut(arg, ":")
		work.Files[cmp.Or(path, filepath.Base(file))] = s.ts.ReadFile(file)
	}
	return work
}

func (s *script) hook(args []string) Hook {
	nth, err := strconv.Atoi(s.arg(args, 1))
	s.ts.Check(err)
	actions := map[string]Action{"drop": Drop, "fail": Fail, "empty": Empty, "truncate": Truncate, "busy": Busy}
	action := actions[s.arg(args, 2)]
	change := func() {}
	if action == Proceed {
		change = s.change(args[2], args[3:])
	}
	var seen atomic.Int64
	return func(request Request) Action {
		if !request.Is(args[0]) || seen.Add(1) != int64(nth) {
			return Proceed
		}
		change()
		return action
	}
}

func (s *script) arg(args []string, i int) string {
	if i >= len(args) {
		s.ts.Fatalf("moodle: an argument is missing")
	}
	return args[i]
}

func (s *script) user(args []string) int {
	i := slices.Index(s.names, s.arg(args, 0))
	if i < 0 {
		s.ts.Fatalf("moodle: %q is not enrolled", args[0])
	}
	return firstUserID + i
}

// print writes a line such as "Grade: 20" for each field of a struct. Of files it writes the paths, and at the end
// the contents.
func (s *script) print(value any) {
	var contents []string
	for field, v := range reflect.ValueOf(value).Fields() {
		shown := fmt.Sprint(v)
		if files, ok := v.Interface().(Files); ok {
			paths := slices.Sorted(maps.Keys(files))
			shown = strings.Join(paths, " ")
			for _, path := range paths {
				contents = append(contents, files[path])
			}
		}
		fmt.Fprintln(s.ts.Stdout(), field.Name+":", cmp.Or(shown, "-"))
	}
	fmt.Fprint(s.ts.Stdout(), strings.Join(contents, "\n"))
}

// setFields sets the fields of a struct from arguments of the form FIELD=VALUE.
func setFields(target any, now time.Time, args []string) error {
	for _, arg := range args {
		name, text, _ := strings.Cut(arg, "=")
		field := reflect.ValueOf(target).Elem().FieldByName(name)
		if !field.IsValid() {
			return fmt.Errorf("%T has no field %q", target, name)
		}
		var err error
		switch pointer := field.Addr().Interface().(type) {
		case *string:
			*pointer = text
		case *time.Time:
			*pointer, err = parseTime(text, now)
		default:
			_, err = fmt.Sscan(text, pointer)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", arg, err)
		}
	}
	return nil
}

func parseTime(text string, now time.Time) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	if distance, err := time.ParseDuration(text); err == nil {
		return now.Add(distance).Truncate(time.Second), nil
	}
	return time.Parse(time.RFC3339, text)
}
