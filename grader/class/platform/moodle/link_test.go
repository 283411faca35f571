package moodle

import (
	"encoding/base64"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// signature is what md5sum prints for "https://moodle.example.edu123", a site and a passport.
const signature = "9439013411870ba8c28cb758e347e7e1"

func linkOf(parts string) string {
	return "moodlemobile://token=" + base64.StdEncoding.EncodeToString([]byte(parts))
}

func TestALinkGivesItsTokenOnlyForItsSiteAndPassport(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		token := rapid.StringMatching(`[0-9a-f]{32}`).Draw(t, "token")
		private := rapid.StringMatching(`(:::[0-9A-Za-z]{64})?`).Draw(t, "private token")
		link := " " + linkOf(signature+":::"+token+private) + "\t"
		site, other := PublicConfig{WWWRoot: "https://moodle.example.edu"}, PublicConfig{WWWRoot: "https://example.org"}
		if got, ok := site.TokenInLink(link, "123"); got != token || !ok {
			t.Errorf("got %q, %t", got, ok)
		}
		_, forOtherPassport := site.TokenInLink(link, "124")
		_, forOtherSite := other.TokenInLink(link, "123")
		if forOtherPassport || forOtherSite {
			t.Errorf("accepted for another passport: %t, for another site: %t", forOtherPassport, forOtherSite)
		}
	})
}

func TestALinkThatWasCopiedInPartGivesNoToken(t *testing.T) {
	link := linkOf(signature + ":::" + testToken)
	site := PublicConfig{WWWRoot: "https://moodle.example.edu"}
	if token, ok := site.TokenInLink(link[:len(link)-5], "123"); ok {
		t.Errorf("got the token %q", token)
	}
}

func FuzzTokenInLink(f *testing.F) {
	for _, seed := range []string{"", "://token=%", linkOf(signature), linkOf(signature + ":::abc")} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, link string) {
		token, ok := PublicConfig{WWWRoot: "https://moodle.example.edu"}.TokenInLink(link, "123")
		if ok && !strings.Contains(link, "://token=") || !ok && token != "" {
			t.Errorf("got %q, %t", token, ok)
		}
	})
}

func TestTheLaunchPageIsOnTheSite(t *testing.T) {
	const site, query = "https://moodle.example.edu", "?confirmed=1&passport=123&service=moodle_mobile_app"
	for launch, want := range map[string]string{
		site + "/siteadmin/tool/mobile/launch.php":         site + "/siteadmin/tool/mobile/launch.php",
		"https://example.org/admin/tool/mobile/launch.php": site + "/admin/tool/mobile/launch.php",
	} {
		if got := (PublicConfig{LaunchURL: launch}).LaunchPage(site, "123"); got != want+query {
			t.Errorf("got %s, want %s", got, want+query)
		}
	}
}
