package moodlelogin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
	"golang.org/x/term"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/internal/osfile"
	"isrgrade/internal/testing/fakemoodle"
)

// A person sits at a pseudo-terminal, and answers each question when it is printed.
type person struct {
	keyboard, terminal *os.File
	printed            strings.Builder
	name               string // the answer to the question for the user name
	// secret returns the answer to the question that is not shown, or "" to press Ctrl-C.
	secret    func(printed string) string
	interrupt func()
}

func newPerson(t *testing.T, secret func(string) string) *person {
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Skipf("no pseudo-terminal: %v", err)
	}
	t.Cleanup(func() { _ = keyboard.Close() })
	number, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	if err := errors.Join(err, unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0)); err != nil {
		t.Fatal(err)
	}
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = terminal.Close() })
	return &person{keyboard: keyboard, terminal: terminal, name: fakemoodle.Username, secret: secret}
}

func (p *person) echoes() bool {
	state, err := unix.IoctlGetTermios(int(p.terminal.Fd()), unix.TCGETS)
	return err == nil && state.Lflag&unix.ECHO != 0
}

func (p *person) Write(text []byte) (int, error) {
	p.printed.Write(text)
	if strings.HasPrefix(string(text), "User name") {
		fmt.Fprintln(p.keyboard, p.name)
	}
	if strings.Contains(string(text), "(not shown") {
		go p.typeSecret(p.secret(p.printed.String()))
	}
	return len(text), nil
}

// typeSecret waits until the terminal no longer shows what is typed, so a test hangs if it always does.
func (p *person) typeSecret(answer string) {
	for p.echoes() {
		time.Sleep(time.Millisecond)
	}
	if answer == "" {
		p.interrupt()
		return
	}
	io.WriteString(p.keyboard, answer+"\n")
}

func (p *person) logIn(t *testing.T, target Target) error {
	var ctx context.Context
	ctx, p.interrupt = context.WithTimeout(t.Context(), time.Minute)
	defer p.interrupt()
	_, err := Open(ctx, &console.Console{Stdin: p.terminal, Stderr: p}, target)
	if !p.echoes() {
		t.Error("the terminal is left without an echo")
	}
	if errors.Is(err, context.Canceled) {
		p.endReading(t)
	}
	return err
}

// endReading ends the read that an interrupt has left waiting. It would otherwise reset the terminal of a later test,
// which gets the same descriptor. The read has ended when it turns the echo on.
func (p *person) endReading(t *testing.T) {
	if _, err := term.MakeRaw(int(p.terminal.Fd())); err != nil {
		t.Fatal(err)
	}
	for fmt.Fprintln(p.keyboard); !p.echoes(); {
		time.Sleep(time.Millisecond)
	}
}

func typing(answer string) func(string) string { return func(string) string { return answer } }

func TestAnExpiredTokenIsReplacedInAPrivateFile(t *testing.T) {
	path := newUser(t)
	site := newSite(t, fakemoodle.Settings{Folder: "/moodle"})
	store(t, site.URL, site.Token())
	site.ExpireToken()
	user := newPerson(t, typing(fakemoodle.Password))
	if err := user.logIn(t, Target{Address: site.Address()}); err != nil {
		t.Fatal(err)
	}
	printed := user.printed.String()
	explains := strings.Contains(printed, "expired") && strings.Contains(printed, path)
	if !explains || strings.Contains(printed, site.Token()) {
		t.Errorf("want the reason and the file, and not the token:\n%s", printed)
	}
	text, _ := os.ReadFile(path)
	if want := fmt.Sprintf("{%q:%q}", site.URL, site.Token()); string(text) != want {
		t.Errorf("the file has %s, want %s", text, want)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the file is not private: %v", err)
	}
	for _, request := range site.Requests() {
		if strings.Contains(request.URL, "?") {
			t.Errorf("%s has a query", request.URL)
		}
	}
}

func TestNoTokenIsStoredAfterTheseLogins(t *testing.T) {
	for _, test := range []struct {
		name, password string
		isExposed      bool
		want           error
	}{
		{"submissions could read it", fakemoodle.Password, true, nil},
		{"the password is wrong", "wrong", false, moodle.ErrLogin},
		{"the user presses Ctrl-C", "", false, context.Canceled},
	} {
		t.Run(test.name, func(t *testing.T) {
			path, site := newUser(t), newSite(t, fakemoodle.Settings{})
			target := Target{Address: site.Address(), isExposed: test.isExposed}
			err := newPerson(t, typing(test.password)).logIn(t, target)
			if !errors.Is(err, test.want) || osfile.Exists(path) {
				t.Errorf("got %v, want %v; stored: %t", err, test.want, osfile.Exists(path))
			}
		})
	}
}

func TestSingleSignOnTakesOnlyTheLinkOfThisLogin(t *testing.T) {
	newUser(t)
	site := newSite(t, fakemoodle.Settings{SingleSignOn: true})
	err := newPerson(t, typing(site.LaunchLink("older"))).logIn(t, Target{Address: site.Address()})
	if err == nil || !strings.Contains(err.Error(), "not the link") {
		t.Errorf("got %v for the link of an older login", err)
	}
	const query = `confirmed=1&passport=(\w+)&service=moodle_mobile_app`
	page := regexp.MustCompile(site.URL + `/admin/tool/mobile/launch.php\?` + query)
	user := newPerson(t, func(printed string) string { return site.LaunchLink(page.FindStringSubmatch(printed)[1]) })
	if err := user.logIn(t, Target{Address: site.Address()}); err != nil || storedToken(site.URL) != site.Token() {
		t.Errorf("got %v, and the stored token %q", err, storedToken(site.URL))
	}
}

func TestNoUserNameAsksForTheBrowserOnlyIfTheSiteOffersThat(t *testing.T) {
	site := newSite(t, fakemoodle.Settings{})
	for _, test := range []struct {
		name      string
		providers int
		want      string // in the error
	}{
		{"", 1, "not the link"},
		{"", 0, "no user name"},
		{fakemoodle.Username, 1, "user name and password"},
	} {
		user := newPerson(t, typing("wrong"))
		user.name = test.name
		public := moodle.PublicConfig{IdentityProviders: make([]struct{}, test.providers)}
		_, err := askForToken(t.Context(), &console.Console{Stdin: user.terminal, Stderr: user}, site.URL, public)
		if !strings.Contains(fmt.Sprint(err), test.want) {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}

func TestATokenAmongTheSystemsFilesCannotBeHidden(t *testing.T) {
	for folder, want := range map[string]bool{"/usr/home/tess/.config": false, "/home/tess/.config": true} {
		t.Setenv("XDG_CONFIG_HOME", folder)
		if got := canHide(); got != want {
			t.Errorf("%s: canHide() = %t, want %t", folder, got, want)
		}
	}
	t.Setenv("XDG_CONFIG_HOME", "/usr/bin/env/config") // Nothing can be written below a file.
	if !exposesToken(config.Config{Confine: "full"}) || !strings.Contains(keep("site", "token", false), "could read") {
		t.Error("a token would be stored there")
	}
}
