package config

import (
	"testing"
	"time"
)

// The rows follow "Which value applies" in grading.md.
func TestAnEditChangesOnlyItsKeys(t *testing.T) {
	type flags = map[string]any
	timeout := flags{"timeout": 8 * time.Second}
	for _, test := range []struct {
		name          string
		before, after string
		flags         flags
		isOldFolder   bool
		path, want    string
	}{
		{"a late rule is added", "jobs: 1", "late: {deduct: 10%}", timeout, false, "limits.cpu", "8s"},
		{"the wall time follows", "jobs: 1", "late: {deduct: 10%}", timeout, false, "limits.wall", "1m20s"},
		{"a key stays", "limits: {cpu: 3s}", "{limits: {cpu: 3s}, jobs: 1}", timeout, false, "limits.cpu", "8s"},
		{"the key is edited", "limits: {cpu: 3s}", "limits: {cpu: 4s}", timeout, false, "limits.cpu", "4s"},
		{"the key is added", "jobs: 1", "limits: {cpu: 5s}", timeout, false, "limits.cpu", "5s"},
		{"the key is deleted", "limits: {cpu: 3s}", "jobs: 1", timeout, false, "limits.cpu", "5s"},
		{"another limit is added", "jobs: 1", "limits: {wall: 9s}", timeout, false, "limits.cpu", "8s"},
		{"that limit applies", "jobs: 1", "limits: {wall: 9s}", timeout, false, "limits.wall", "9s"},
		{"the edit is unknown", "limits: {cpu: 3s}", "limits: {cpu: 4s}", timeout, true, "limits.cpu", "8s"},
		{"without a flag", "limits: {cpu: 3s}", "limits: {cpu: 4s}", nil, true, "limits.cpu", "4s"},
		{"a seed", "jobs: 1", "jobs: 2", flags{"hidden-seed": uint64(7)}, false, "suites.hidden.seed", "7"},
		{"a track", "jobs: 1", "jobs: 2", flags{"track": "produce"}, false, "weights.8-resign", "5"},
		{"less is shown", "jobs: 1", "jobs: 2", flags{"show": "none"}, false, "show", "none"},
		{"all was shown", "jobs: 1", "jobs: 2", flags{"show": "full"}, false, "show", "hint"},
		{"a title", "title: a", "{title: a, jobs: 1}", flags{"title": "b"}, false, "title", "b"},
		{"the title is edited", "title: a", "title: c", flags{"title": "b"}, false, "title", "c"},
		{"a roster", "roster: a", "{roster: a, jobs: 1}", flags{"roster": "b"}, false, "roster", "b"},
		{"the roster is edited", "roster: a", "roster: c", flags{"roster": "b"}, false, "roster", Absolute("c")},
	} {
		t.Run(test.name, func(t *testing.T) {
			before := parsed(t, test.before)
			then := Resolve(Inputs{File: before, Flags: test.flags})
			last := LastRun{Settings: &then, Title: then.Title, Roster: then.Roster, HasEditedFile: true}
			for flag := range test.flags {
				if flag != "title" && flag != "roster" { // A folder stores these apart from the flags.
					last.Flags = append(last.Flags, flag)
				}
			}
			if !test.isOldFolder {
				last.Written = before.WrittenValues()
			}
			now := Resolve(Inputs{File: parsed(t, test.after), Last: last})
			values, err := now.Values()
			if err != nil {
				t.Fatal(err)
			}
			values["title"], values["roster"] = now.Title, now.Roster
			if got := values[test.path]; got != test.want {
				t.Errorf("%s is %q, want %q", test.path, got, test.want)
			}
		})
	}
}
