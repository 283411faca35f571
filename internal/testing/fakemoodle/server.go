package fakemoodle

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// These are the values of [Request.Function] for the pages that are not functions of the web service.
const (
	PublicConfig = "public_config"
	Login        = "login"
	Upload       = "upload"
	Download     = "download"
)

// A Request is an HTTP request that the site got.
type Request struct {
	Function string   // such as "mod_assign_get_grades" or [Upload]; "" for a page that does not exist
	Calls    []string // the functions inside a request of tool_mobile_call_external_functions
	URL      string   // the path and the query
	Form     url.Values
}

// Is reports whether the request calls a function, alone or together with others.
func (r Request) Is(function string) bool {
	return r.Function == function || slices.Contains(r.Calls, function)
}

// A Hook sees a request, can change the site, and decides what happens to the reply.
// Hooks of requests that overlap run concurrently.
type Hook func(Request) Action

// An Action is the decision of a [Hook].
type Action int

const (
	Proceed  Action = iota
	Drop            // close the connection without a reply
	Fail            // reply with status 503 and a page of HTML, as a proxy would
	Empty           // reply with status 200 and no body
	Truncate        // close the connection in the middle of the reply
	Busy            // reply with status 429 and "Retry-After: 1", as a rate limit would
)

// Before sets the hook that runs before each request. Unless it returns Proceed, the request has no effect.
// A nil hook removes it.
func (s *Site) Before(hook Hook) {
	defer s.lock()()
	s.before = hook
}

// After sets the hook that runs after each request has taken effect, and before the client gets the reply.
func (s *Site) After(hook Hook) {
	defer s.lock()()
	s.after = hook
}

// Requests returns the requests since the start, or since ClearRequests.
func (s *Site) Requests() []Request {
	defer s.lock()()
	return slices.Clone(s.requests)
}

// Count returns how many of those requests called a function.
func (s *Site) Count(function string) int {
	return len(slices.DeleteFunc(s.Requests(), func(r Request) bool { return !r.Is(function) }))
}

// ClearRequests empties the log of requests.
func (s *Site) ClearRequests() {
	defer s.lock()()
	s.requests = nil
}

func (s *Site) serve(w http.ResponseWriter, r *http.Request) {
	// PHP discards a body that is too large, so the token then seems to be missing.
	r.Body = http.MaxBytesReader(w, r.Body, maxPostSize)
	_ = r.ParseMultipartForm(maxPostSize)
	request, handler := s.route(r)
	before, after := s.log(request)

	reply := httptest.NewRecorder()
	action := before.run(request)
	if action == Proceed {
		s.handle(handler, reply, r)
		action = after.run(request)
	}
	deliver(w, reply, action)
}

func (s *Site) route(r *http.Request) (Request, http.HandlerFunc) {
	request := Request{URL: r.RequestURI, Form: r.Form}
	handler := http.NotFound
	switch path := r.URL.Path; {
	case path == "/lib/ajax/service-nologin.php":
		request.Function, handler = PublicConfig, s.servePublicConfig
	case path == "/login/token.php":
		request.Function, handler = Login, s.serveLogin
	case path == "/webservice/upload.php":
		request.Function, handler = Upload, s.serveUpload
	case strings.HasPrefix(path, downloadPath):
		request.Function, handler = Download, s.serveDownload
	case path == "/webservice/rest/server.php":
		request.Function, handler = r.Form.Get("wsfunction"), s.serveFunction
		for i := 0; r.Form.Has(fmt.Sprintf("requests[%d][function]", i)); i++ {
			request.Calls = append(request.Calls, r.Form.Get(fmt.Sprintf("requests[%d][function]", i)))
		}
	}
	return request, handler
}

func (s *Site) log(request Request) (before, after Hook) {
	defer s.lock()()
	s.requests = append(s.requests, request)
	return s.before, s.after
}

func (s *Site) handle(handler http.HandlerFunc, w http.ResponseWriter, r *http.Request) {
	defer s.lock()()
	w.Header().Set("Date", s.now().Format(http.TimeFormat))
	handler(w, r)
}

func (h Hook) run(request Request) Action {
	if h == nil {
		return Proceed
	}
	return h(request)
}

func deliver(w http.ResponseWriter, reply *httptest.ResponseRecorder, action Action) {
	switch action {
	case Drop:
		panic(http.ErrAbortHandler)
	case Fail:
		http.Error(w, "<html><body>Service Unavailable</body></html>", http.StatusServiceUnavailable)
		return
	case Busy:
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusTooManyRequests)
		return
	case Empty:
		return
	}
	body := reply.Body.Bytes()
	maps.Copy(w.Header(), reply.Header())
	w.Header().Set("Content-Length", strconv.Itoa(cmp.Or(len(body), bit(action == Truncate))))
	w.WriteHeader(reply.Code)
	if action == Truncate {
		w.Write(body[:len(body)/2])
		w.(http.Flusher).Flush()
		panic(http.ErrAbortHandler)
	}
	w.Write(body)
}

type object = map[string]any

// The pages of Moodle differ in the type that they give to JSON.
const (
	functionJSON = "application/json"
	pageJSON     = "application/json; charset=utf-8"
	plainText    = "text/plain; charset=utf-8"
)

func writeJSON(w http.ResponseWriter, contentType string, value any) {
	w.Header().Set("Content-Type", contentType)
	fmt.Fprint(w, encode(value))
}

func encode(value any) string {
	text, err := json.Marshal(value, json.Deterministic(true))
	if err != nil {
		panic(err)
	}
	return string(text)
}

// bit returns 1 for true and 0 for false, as Moodle's database does.
func bit(on bool) int {
	if on {
		return 1
	}
	return 0
}
