package moodlelogin

import (
	"os"
	"strings"
	"testing"

	"isrgrade/internal/testing/fakemoodle"
)

func TestATokenThatOneSiteHasAcceptedGoesToNoOther(t *testing.T) {
	newUser(t)
	own, other := newSite(t, fakemoodle.Settings{}), newSite(t, fakemoodle.Settings{})
	for _, site := range []*fakemoodle.Site{own, other} {
		if err := open(t, Target{Address: site.Address()}, site.Token()); err != nil {
			t.Fatal(err)
		}
	}
	err := open(t, Target{Address: other.Address()}, own.Token())
	if err == nil || !strings.Contains(err.Error(), "MOODLE_TOKEN is that of "+own.URL) {
		t.Errorf("got %v", err)
	}
	store(t, other.URL, other.Token())
	if err := open(t, Target{Address: other.Address()}, own.Token()); err != nil {
		t.Errorf("the stored token is not used: %v", err)
	}
	for _, request := range other.Requests() {
		if strings.Contains(request.Form.Encode(), own.Token()) {
			t.Errorf("the other site has got the token with %s", request.Function)
		}
	}
	path, _ := pathOf(ownersFile)
	if text, err := os.ReadFile(path); err != nil || strings.Contains(string(text), own.Token()) {
		t.Errorf("%s has the token, or cannot be read: %v", path, err)
	}
}
