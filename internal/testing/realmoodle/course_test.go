package realmoodle

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

const (
	root = "../../.."
	hour = 60 * 60
	day  = 24 * hour
)

// A site is the Moodle and the program that "make moodle" names.
type site struct {
	config, address, isrgrade string
	phpCache                  string
}

func isLoopback(address string) bool {
	parsed, err := url.Parse(address)
	if err != nil {
		return false
	}
	ip, _ := netip.ParseAddr(parsed.Hostname()) // The zero value is no loopback address.
	return ip.IsLoopback() || parsed.Hostname() == "localhost"
}

func TestOnlyASiteOnLoopbackIsUsed(t *testing.T) {
	for address, want := range map[string]bool{
		"https://localhost:8443": true, "http://127.0.0.1/moodle": true, "https://moodle.example.edu": false,
		"https://localhost.example.edu": false, "https://localhost@example.edu": false, "": false,
	} {
		if isLoopback(address) != want {
			t.Errorf("%q: want %t", address, want)
		}
	}
}

// A course is that of one row, with the folder in which its teacher Tess runs isrgrade.
type course struct {
	site
	row
	t            *testing.T
	name, folder string
	token        string
}

// A step calls a method of testdata/term.php.
type step map[string]any

// play carries out steps in Moodle, and returns what the last one prints.
func (c *course) play(steps ...step) []byte {
	c.t.Helper()
	input, _ := json.Marshal(steps)
	php := exec.Command("php", "-d", "opcache.enable_cli=1", "-d", "opcache.file_cache_only=1",
		"-d", "opcache.file_cache="+c.phpCache, "testdata/term.php", c.config, c.address, c.name)
	php.Stdin, php.Stderr = bytes.NewReader(input), c.t.Output()
	out, err := php.Output()
	if err != nil {
		c.t.Fatalf("term.php: %v\n%s", err, out)
	}
	return out
}

func (c *course) ask[T any](steps ...step) (answer T) {
	c.t.Helper()
	out := c.play(steps...)
	if err := json.Unmarshal(out, &answer); err != nil {
		c.t.Fatalf("term.php: %v\n%s", err, out)
	}
	return answer
}

// run runs isrgrade, and returns all that it prints, and its exit status.
func (c *course) run(args ...string) (text string, status int) {
	c.t.Helper()
	command := exec.Command(c.isrgrade, args...)
	command.Dir = c.folder
	command.Env = append(os.Environ(), "MOODLE_TOKEN="+c.token, "XDG_CONFIG_HOME="+filepath.Join(c.folder, "config"))
	out, err := command.CombinedOutput()
	if err != nil && !errors.As(err, new(*exec.ExitError)) {
		c.t.Fatal(err)
	}
	c.t.Logf("$ isrgrade %s\n%s", strings.Join(args, " "), out)
	return string(out), command.ProcessState.ExitCode()
}

func (c *course) write(name string, content []byte) {
	path := filepath.Join(c.folder, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, content, 0o666)); err != nil {
		c.t.Fatal(err)
	}
}

// newCourse creates the course of a row, in which the students have handed in. It returns the assignment's address.
func newCourse(t *testing.T, s site, r row) (c *course, address string) {
	now := time.Now()
	c = &course{site: s, row: r, t: t, folder: t.TempDir(), name: strconv.FormatInt(now.UnixNano(), 36)}
	trace, readErr := os.ReadFile(root + "/cases/isr/1-log/empty-log.trace")
	program, err := filepath.Abs(root + "/submissions/isr/accepted/leader.c") // Moodle changes the current folder.
	if err := errors.Join(readErr, err); err != nil {
		t.Fatal(err)
	}
	c.write("cases/1-log/one.trace", trace)
	c.write("grading.yaml", []byte("points: 20\nsuites: {edition: 3, cases: cases}\nlate: {deduct: 10%, per: day}\n"))
	due := now.Unix() - 10*day
	steps := append(r.settings(due), r.people()...)
	steps = append(steps, r.dates(due)...)
	for who, at := range map[string]int64{"Ada": due + 30*hour, "Cy": due - 5*hour, "Fay": due + 5*hour} {
		steps = append(steps, step{"do": "handIn", "who": who, "file": program, "at": at})
	}
	login := c.ask[struct{ Address, Token string }](append(steps, step{"do": "logIn", "who": "Tess"})...)
	c.token = login.Token
	return c, login.Address
}

func (r row) settings(due int64) []step {
	number := map[string]int{"separate": 1, "visible": 2, "yes": 1}
	settings := step{
		"duedate": due, "groupmode": number[r["assignment"]],
		"markingworkflow": number[r["workflow"]], "blindmarking": number[r["blind"]],
	}
	if r["attempts"] != "one" {
		settings["maxattempts"], settings["attemptreopenmethod"] = 3, r["attempts"]
	}
	assignment := step{"do": "assignment", "settings": settings}
	if r["grouping"] == "yes" {
		assignment["grouping"] = "Sections"
	}
	if r["work"] == "group" {
		assignment["teams"] = "Teams"
	}
	return []step{
		{"do": "course", "settings": step{"groupmode": number[r["course"]], "groupmodeforce": number[r["forced"]]}},
		{"do": "grouping", "name": "Sections", "groups": []string{"Section A", "Section B"}},
		{"do": "grouping", "name": "Teams", "groups": []string{"Team 1", "Team 2", "Team 3"}},
		assignment,
	}
}

// people enrolls the class. Fay is in no group, and the members of Team 3 hand in nothing.
func (r row) people() []step {
	role := map[string]string{"teacher": "editingteacher", "assistant": "teacher"}[r["role"]]
	count, _ := strconv.Atoi(r["groups"])
	student := func(who string, section rune, team int) step {
		groups := []string{fmt.Sprintf("Section %c", section), fmt.Sprint("Team ", team)}
		return step{"do": "enroll", "who": who, "groups": groups}
	}
	return []step{
		{"do": "enroll", "who": "Tess", "role": role, "groups": []string{"Section A", "Section B"}[:count]},
		student("Ada", 'A', 1), student("Ben", 'A', 1), student("Cy", 'B', 2), student("Di", 'B', 2),
		student("Eve", 'B', 3), {"do": "enroll", "who": "Fay"},
	}
}

// dates moves some due dates. One becomes earlier, so that work before the date of the class can be late.
func (r row) dates(due int64) []step {
	return map[string][]step{
		"group": {
			{"do": "override", "group": "Section A", "due": due + 2*day},
			{"do": "override", "group": "Section B", "due": due - 2*day},
		},
		"user": {
			{"do": "override", "who": "Ada", "due": due + 2*day},
			{"do": "override", "who": "Cy", "due": due - 2*day}, {"do": "override", "who": "Di", "due": due - 2*day},
			{"do": "override", "who": "Eve", "due": due + 30*day},
		},
		"extension": {
			{"do": "extend", "who": "Ada", "due": due + day}, {"do": "extend", "who": "Ben", "due": due + day},
			{"do": "extend", "who": "Fay", "due": due + day}, {"do": "extend", "who": "Eve", "due": due + 30*day},
		},
	}[r["dates"]]
}
