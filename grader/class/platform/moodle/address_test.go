package moodle

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestParseAddress(t *testing.T) {
	const page = "/mod/assign/view.php"
	for name, c := range map[string]struct {
		text string
		want Address // the zero value if it is refused
	}{
		"plain": {"https://lms.example.edu" + page + "?id=7", Address{"https://lms.example.edu", 7}},
		"in a subfolder": {"https://example.edu/a/moodle" + page + "?id=7",
			Address{"https://example.edu/a/moodle", 7}},
		"the grading table": {" https://x.example" + page + "?action=grading&id=7#a\n",
			Address{"https://x.example", 7}},
		"another spelling":   {"HTTPS://Example.EDU:443" + page + "?id=7", Address{"https://example.edu", 7}},
		"on loopback":        {"http://127.0.0.1:8080" + page + "?id=7", Address{"http://127.0.0.1:8080", 7}},
		"on IPv6 loopback":   {"http://[::1]" + page + "?id=7", Address{"http://[::1]", 7}},
		"on localhost":       {"http://localhost" + page + "?id=7", Address{"http://localhost", 7}},
		"not encrypted":      {text: "http://example.edu" + page + "?id=7"},
		"looks like local":   {text: "http://127.0.0.1.example.edu" + page + "?id=7"},
		"another scheme":     {text: "ftp://localhost" + page + "?id=7"},
		"with a password":    {text: "https://tess:secret@example.edu" + page + "?id=7"},
		"a course":           {text: "https://example.edu/course/view.php?id=7"},
		"without an id":      {text: "https://example.edu" + page},
		"with the id 0":      {text: "https://example.edu" + page + "?id=0"},
		"with a huge id":     {text: "https://example.edu" + page + "?id=99999999999999999999"},
		"without a host":     {text: "https://" + page + "?id=7"},
		"leaves its folder":  {text: "https://example.edu/a/.." + page + "?id=7"},
		"is not any address": {text: "https://%"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := ParseAddress(c.text)
			if got != c.want || (err != nil) != (c.want == Address{}) {
				t.Errorf("got %#v, %v; want %#v", got, err, c.want)
			}
			if err != nil && strings.Contains(err.Error(), "secret") {
				t.Errorf("the error has the password: %v", err)
			}
		})
	}
}

func TestTheTokenStaysInTheSite(t *testing.T) {
	for address, want := range map[string]bool{
		"https://example.edu/moodle/webservice/pluginfile.php/1/a%20b.c": true,
		"https://EXAMPLE.edu:443/moodle/webservice/pluginfile.php/1/a.c": true,
		"http://example.edu/moodle/a.c":                                  false,
		"https://example.edu:8443/moodle/a.c":                            false,
		"https://example.edu.example.org/moodle/a.c":                     false,
		"https://example.edu@example.org/moodle/a.c":                     false,
		"https://example.edu/moodle2/a.c":                                false,
		"https://example.edu/moodle/../~eve/a.php":                       false,
		"https://example.edu/moodle/%2e%2e/~eve/a.php":                   false,
		"/moodle/a.c": false,
		"https://%":   false,
	} {
		if got := isOfSite("https://example.edu/moodle", address); got != want {
			t.Errorf("%s: got %t", address, got)
		}
	}
	if isOfSite("https://localhost", "http://localhost/a.c") {
		t.Error("the token may go to another server of the same machine")
	}
	if isOfSite("http://example.edu", "http://example.edu/a.c") {
		t.Error("the token may go to a site that is not encrypted")
	}
}

// checkAddress checks that an accepted address is private, and is read again as it is written.
func checkAddress(t interface{ Errorf(string, ...any) }, text string) {
	address, err := ParseAddress(text)
	if err != nil {
		return
	}
	if again, err := ParseAddress(address.String()); again != address {
		t.Errorf("%q is written as %q, which is read as %#v, %v", text, address, again, err)
	}
	if !isOfSite(address.Site, address.Site+"/login/token.php") {
		t.Errorf("%q is accepted, but cannot be called", text)
	}
}

func TestAnAddressIsReadAsItIsWritten(t *testing.T) {
	const site = `https?://(localhost|[a-cA.]{1,4})(:(80|443|))?(/[a.% ü20]{0,3}){0,2}`
	pattern := rapid.StringMatching(site + `/mod/assign/view\.php\?id=[0-9]`)
	rapid.Check(t, func(t *rapid.T) { checkAddress(t, pattern.Draw(t, "address")) })
}

func FuzzParseAddress(f *testing.F) {
	f.Add("https://example.edu/moodle/mod/assign/view.php?id=7")
	f.Fuzz(func(t *testing.T, text string) { checkAddress(t, text) })
}
