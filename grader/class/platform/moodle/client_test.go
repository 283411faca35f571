package moodle

import (
	"crypto/sha1"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

const testToken = "0123456789abcdef"

// A cannedReply is what a test's server says to one request.
type cannedReply struct {
	status         int // 200 by default
	body           string
	etag, location string
}

// serve returns a client of a server that gives the replies in order, and then repeats the last one.
func serve(t *testing.T, replies ...cannedReply) (client *Client, requests *atomic.Int64) {
	requests = new(atomic.Int64)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost || strings.Contains(fmt.Sprint(r.URL, r.Header), testToken) {
			t.Errorf("%s %s is no POST, or has the token outside of its body", r.Method, r.URL)
		}
		reply := replies[min(int(requests.Add(1)), len(replies))-1]
		w.Header().Set("ETag", reply.etag)
		w.Header().Set("Location", reply.location)
		w.WriteHeader(max(reply.status, http.StatusOK))
		io.WriteString(w, reply.body)
	}))
	t.Cleanup(server.Close)
	client = NewClient(server.URL, testToken)
	client.Backoff = time.Microsecond
	return client, requests
}

func exception(code string) cannedReply {
	return cannedReply{body: `{"exception":"e","errorcode":"` + code + `","message":"\u001b[2J ` + testToken + `"}`}
}

func warning(code string) cannedReply {
	return cannedReply{body: `{"assignments":[],"warnings":[{"warningcode":"` + code + `"}]}`}
}

func TestErrorsOfARead(t *testing.T) {
	for name, c := range map[string]struct {
		replies  []cannedReply
		want     error
		requests int64
	}{
		"no grades yet":          {[]cannedReply{warning("3")}, nil, 1},
		"no rights":              {[]cannedReply{warning("1")}, ErrNoRights, 1},
		"an unknown warning":     {[]cannedReply{warning("9")}, ErrRefused, 1},
		"an unknown assignment":  {[]cannedReply{{body: `{"assignments":[],"warnings":[]}`}}, ErrUnknownAssignment, 1},
		"a wrong token":          {[]cannedReply{exception("invalidtoken")}, ErrToken, 1},
		"a token that expires":   {[]cannedReply{exception("accessexception"), exception("invalidtoken")}, ErrToken, 2},
		"the service is off":     {[]cannedReply{exception("accessexception")}, ErrServiceOff, 2},
		"all services are off":   {[]cannedReply{{status: 403}}, ErrServiceOff, 1},
		"a firewall":             {[]cannedReply{{status: 403, body: "<html>"}}, ErrRefused, 1},
		"a redirect":             {[]cannedReply{{status: 307, location: "/other?" + testToken}}, ErrOtherSite, 1},
		"a short outage":         {[]cannedReply{{status: 503}, {status: 429}, {}, warning("3")}, nil, 4},
		"a proxy's timeout":      {[]cannedReply{{status: 408}, warning("3")}, nil, 2},
		"a proxy's empty reply":  {[]cannedReply{{status: 204}}, ErrRefused, 1},
		"a long outage":          {[]cannedReply{{status: 503}}, ErrConnection, 5},
		"a page in place of one": {[]cannedReply{{body: "<html>"}}, ErrBadReply, 5},
	} {
		t.Run(name, func(t *testing.T) {
			client, requests := serve(t, c.replies...)
			_, err := client.Grades(t.Context(), Assignment{})
			if !errors.Is(err, c.want) || requests.Load() != c.requests {
				t.Errorf("got %v after %d requests; want %v after %d", err, requests.Load(), c.want, c.requests)
			}
			if text := fmt.Sprintf("%v %+v", err, client); strings.Contains(text, testToken) ||
				strings.Contains(text, "\x1b") {
				t.Errorf("%q has the token or a control character", text)
			}
		})
	}
}

func TestAWriteIsNeverRepeated(t *testing.T) {
	for reply, want := range map[cannedReply]error{
		{body: "[]"}: nil,
		{body: `[{"warningcode":"couldnotsavegrade"}]`}: ErrNotSaved,
		{body: `[{"item":"cut off"},`}:                  ErrBadReply,
		{status: 503}:                                   ErrConnection,
		{}:                                              ErrBadReply,
	} {
		client, requests := serve(t, reply)
		err := client.SubmitGradingForm(t.Context(), Assignment{}, GradingForm{})
		if !errors.Is(err, want) || requests.Load() != 1 {
			t.Errorf("%+v: got %v after %d requests; want %v after one", reply, err, requests.Load(), want)
		}
	}
}

func TestDownloadChecksTheFile(t *testing.T) {
	const errorText = `{"error":"Invalid token","errorcode":"invalidtoken"}`
	etag := func(text string) string { return fmt.Sprintf(`"%x"`, sha1.Sum([]byte(text))) }
	for name, c := range map[string]struct {
		content string // what Moodle has listed
		reply   cannedReply
		want    error
	}{
		"whole":                  {"int a;", cannedReply{body: "int a;", etag: etag("int a;")}, nil},
		"empty":                  {"", cannedReply{etag: etag("")}, nil},
		"a proxy drops the ETag": {"int a;", cannedReply{body: "int a;"}, nil},
		"damaged":                {"int a;", cannedReply{body: "int b;", etag: "W/" + etag("int a;")}, ErrBadReply},
		"replaced since":         {"int a;", cannedReply{body: "int ab;", etag: etag("int ab;")}, ErrFileChanged},
		"an empty reply":         {"int a;", cannedReply{}, ErrFileChanged},
		"removed since": {"int a;", cannedReply{status: 404, body: `{"errorcode":"filenotfound"}`},
			ErrFileChanged},
		"an error of its size": {errorText, cannedReply{body: errorText}, ErrToken},
		"begins like an error": {errorText + "\nint a;", cannedReply{body: errorText + "\nint a;"}, nil},
		"looks like an error":  {errorText, cannedReply{body: errorText, etag: etag(errorText)}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			client, _ := serve(t, c.reply)
			got, err := client.Download(t.Context(), File{URL: client.site + "/a.c", Size: int64(len(c.content))})
			if !errors.Is(err, c.want) || err == nil && string(got) != c.content {
				t.Errorf("got %q, %v; want %q, %v", got, err, c.content, c.want)
			}
		})
	}
}

func TestAFileOfAnotherSiteIsNotRequested(t *testing.T) {
	client, _ := serve(t, cannedReply{})
	other, requests := serve(t, cannedReply{})
	_, err := client.Download(t.Context(), File{URL: other.site + "/a.c"})
	if !errors.Is(err, ErrOtherSite) || requests.Load() != 0 {
		t.Errorf("got %v after %d requests", err, requests.Load())
	}
}

func TestErrorsOfAnUpload(t *testing.T) {
	for body, want := range map[string]error{
		`[{"itemid":7}]`: nil,
		`{"error":"The token was missing","errorcode":"missingparam"}`: ErrTooLarge,
		`{"error":"Too large","errorcode":"upload_error_ini_size"}`:    ErrTooLarge,
		`[{"error":"It exists","errortype":"filenameexist"}]`:          ErrRefused,
		`[]`: ErrBadReply,
	} {
		client, _ := serve(t, cannedReply{body: body})
		draft, err := client.Upload(t.Context(), 0, File{Name: "a"}, nil)
		if !errors.Is(err, want) || err == nil && draft != 7 {
			t.Errorf("%s: got %d, %v; want %v", body, draft, err, want)
		}
	}
}

// PHP puts requests[10] before requests[2] if it arrives first, and Moodle answers in that order.
func TestEachReplyOfABundleGoesToItsStudent(t *testing.T) {
	user := regexp.MustCompile(`userid%22%3A(\d+)`)
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		body, _ := io.ReadAll(r.Body)
		var replies []string
		for _, match := range user.FindAllStringSubmatch(string(body), -1) {
			replies = append(replies, fmt.Sprintf(`{"data":"{\"id\":%s,\"duedate\":%[1]s}"}`, match[1]))
		}
		io.WriteString(w, `{"responses":[`+strings.Join(replies, ",")+`]}`)
	}))
	defer server.Close()
	var class []Participant
	for user := range int64(250) {
		class = append(class, Participant{UserID: user + 1})
	}
	dates, _, err := NewClient(server.URL, testToken).DueDates(t.Context(), Assignment{}, class...)
	if err != nil || requests.Load() != 3 {
		t.Fatalf("got %v after %d requests; want 3", err, requests.Load())
	}
	for _, student := range class {
		if got := dates[student.UserID].Due.Unix(); got != student.UserID {
			t.Errorf("user %d has the date of user %d", student.UserID, got)
		}
	}
}
