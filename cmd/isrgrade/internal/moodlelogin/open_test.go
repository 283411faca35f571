package moodlelogin

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/osfile"
	"isrgrade/internal/testing/fakemoodle"
)

// newUser gives the test an empty configuration folder, and returns the path of the tokens in it.
func newUser(t *testing.T) string {
	home := t.TempDir()
	for _, variable := range []string{"HOME", "XDG_CONFIG_HOME", "AppData"} {
		t.Setenv(variable, home)
	}
	path, err := pathOf(tokensFile)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

func newSite(t *testing.T, settings fakemoodle.Settings) *fakemoodle.Site {
	site := fakemoodle.Start(settings)
	t.Cleanup(site.Close)
	return site
}

func store(t *testing.T, site, token string) {
	if _, err := addToFile(tokensFile, site, token); err != nil {
		t.Fatal(err)
	}
}

// open logs in without a terminal.
func open(t *testing.T, target Target, variable string) error {
	_, err := Open(t.Context(), &console.Console{Stderr: t.Output(), MoodleToken: variable}, target)
	return err
}

func TestAFoundFileNamesOnlyASiteThatTheUserHasNamedBefore(t *testing.T) {
	newUser(t)
	own, other := newSite(t, fakemoodle.Settings{}), newSite(t, fakemoodle.Settings{})
	if err := open(t, Target{Address: own.Address()}, own.Token()); err != nil {
		t.Fatal(err)
	}
	if err := open(t, Target{Address: own.Address(), Source: config.FileName}, own.Token()); err != nil {
		t.Errorf("the user's own site is refused: %v", err)
	}
	// A student may have a folder on the server of the user's site.
	own.ClearRequests()
	for _, address := range []string{other.Address(), own.URL + "/~eve/mod/assign/view.php?id=42"} {
		err := open(t, Target{Address: address, Source: config.FileName}, own.Token())
		if exit.Status(t.Context(), err) != exit.Usage || !strings.Contains(err.Error(), "--config grading.yaml") {
			t.Errorf("%s: got %v, want a usage error that asks for --config", address, err)
		}
	}
	if requests := append(own.Requests(), other.Requests()...); len(requests) > 0 {
		t.Errorf("got the requests %v, want none", requests)
	}
}

func TestAFailedLoginDoesNotMakeASiteKnown(t *testing.T) {
	newUser(t)
	site := newSite(t, fakemoodle.Settings{})
	if err := open(t, Target{Address: site.Address()}, "wrong"); err == nil || isKnown(site.URL) {
		t.Errorf("got %v, and known: %t", err, isKnown(site.URL))
	}
}

func TestAStoredTokenGoesOnlyToItsOwnSite(t *testing.T) {
	newUser(t)
	own, other := newSite(t, fakemoodle.Settings{}), newSite(t, fakemoodle.Settings{})
	store(t, own.URL, own.Token())
	if err := open(t, Target{Address: own.Address()}, "an expired one"); err != nil {
		t.Errorf("the stored token is not used: %v", err)
	}
	if err := open(t, Target{Address: other.Address()}, ""); exit.Status(t.Context(), err) != exit.Usage {
		t.Errorf("got %v, want a usage error", err)
	}
	if requests := other.Requests(); len(requests) != 1 || requests[0].Function != fakemoodle.PublicConfig {
		t.Errorf("the other site got %v", requests)
	}
}

func TestADamagedFileCountsAsNoLogin(t *testing.T) {
	path := newUser(t)
	store(t, "site", "token")
	for _, text := range []string{"", "null", "[1]", `{"site": 1}`, `{"site": "tok`, `{"site": "token",`} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := storedToken("site"); got != "" {
			t.Errorf("%s gives the token %q", text, got)
		}
		if store(t, "site", "new"); storedToken("site") != "new" {
			t.Errorf("%s is not replaced", text)
		}
	}
}

func TestNoSubmissionRunsThatCouldReadAStoredToken(t *testing.T) {
	path := newUser(t)
	folder, link := filepath.Dir(path), filepath.Join(t.TempDir(), "link")
	store(t, "site", "token")
	if err := os.Symlink(filepath.Dir(folder), link); err != nil {
		t.Skipf("no symbolic links: %v", err)
	}
	for _, test := range []struct {
		name, confine string
		allowRead     []string
		isExposed     bool
	}{
		{"the default", "auto", nil, false},
		{"full", "full", nil, false},
		{"restricted", "restricted", nil, false},
		{"another folder may be read", "auto", []string{folder + "-other"}, false},
		{"limits", "limits", nil, true},
		{"an unknown level", "ful", nil, true},
		{"none", "none", nil, true},
		{"the file may be read", "auto", []string{path}, true},
		{"a folder above it may be read", "auto", []string{t.TempDir(), filepath.Dir(folder)}, true},
		{"a link to such a folder may be read", "auto", []string{link}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			store(t, "site", "token")
			cfg := config.Config{Confine: test.confine, AllowRead: test.allowRead}
			if err := Protect(&console.Console{Stderr: t.Output()}, cfg); err != nil {
				t.Fatal(err)
			}
			want := test.isExposed || !canHide()
			if removed := !osfile.Exists(path); removed != want || TargetOf(cfg).isExposed != want {
				t.Errorf("removed: %t, no new token stored: %t; want %t", removed, TargetOf(cfg).isExposed, want)
			}
		})
	}
}

func TestWithoutAStoredTokenNothingIsRemoved(t *testing.T) {
	newUser(t)
	c, cfg := &console.Console{Stderr: t.Output()}, config.Config{Confine: "none"}
	if err := Protect(c, cfg); err != nil {
		t.Errorf("before any login: %v", err)
	}
	// Without a configuration folder, a file of that name in the current folder is not the user's login.
	t.Chdir(t.TempDir())
	for _, variable := range []string{"HOME", "XDG_CONFIG_HOME", "AppData"} {
		t.Setenv(variable, "")
	}
	other := filepath.Join("isrgrade", tokensFile)
	if err := errors.Join(os.Mkdir("isrgrade", 0o700), os.WriteFile(other, nil, 0o600), Protect(c, cfg)); err != nil {
		t.Fatal(err)
	}
	if !osfile.Exists(other) || reachesTokens([]string{"."}) {
		t.Errorf("%s is taken for the tokens", other)
	}
}
