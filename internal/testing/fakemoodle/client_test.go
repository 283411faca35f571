package fakemoodle

import (
	"bytes"
	"encoding/json/v2"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
)

// A client makes the requests of a test.
type client struct {
	*Site
	t *testing.T
}

func start(t *testing.T, settings Settings) client {
	site := Start(settings)
	t.Cleanup(site.Close)
	return client{site, t}
}

type reply struct {
	status            int
	contentType, body string
}

func (c client) post(address, contentType, body string) (reply, error) {
	response, err := http.Post(address, contentType, strings.NewReader(body))
	if err != nil {
		return reply{}, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return reply{response.StatusCode, response.Header.Get("Content-Type"), string(text)}, err
}

func (c client) must(r reply, err error) reply {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
	return r
}

func (c client) postForm(address, form string) (reply, error) {
	return c.post(address, "application/x-www-form-urlencoded", form)
}

func (c client) tryCall(function, form string) (reply, error) {
	fixed := url.Values{"wstoken": {c.Token()}, "wsfunction": {function}, "moodlewsrestformat": {"json"}}
	return c.postForm(c.URL+"/webservice/rest/server.php", form+"&"+fixed.Encode())
}

func (c client) call(function, form string) reply { return c.must(c.tryCall(function, form)) }

func gradingForm(user int, fields string) string {
	return fmt.Sprintf("assignmentid=7&userid=%d&jsonformdata=%s", user, url.QueryEscape(strconv.Quote(fields)))
}

func (c client) submit(user int, fields string) reply {
	return c.call("mod_assign_submit_grading_form", gradingForm(user, fields))
}

func (c client) upload(draft int, name, content string) reply {
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	w.WriteField("token", c.Token())
	w.WriteField("itemid", strconv.Itoa(draft))
	file, _ := w.CreateFormFile("file_1", name)
	io.WriteString(file, content)
	w.Close()
	return c.must(c.post(c.URL+"/webservice/upload.php", w.FormDataContentType(), body.String()))
}

// draft uploads a file into a new draft, and returns the draft's id.
func (c client) draft(name, content string) int {
	var files []struct {
		Draft int `json:"itemid"`
	}
	if err := json.Unmarshal([]byte(c.upload(0, name, content).body), &files); err != nil {
		c.t.Fatal(err)
	}
	return files[0].Draft
}

// submitWithPage saves a grade together with the file feedback.html.
func (c client) submitWithPage(user int, fields string) reply {
	return c.submit(user, fmt.Sprintf("%s&files_%d_filemanager=%d", fields, user, c.draft("feedback.html", "page")))
}

// download asks for the first file that anybody has handed in, with a suffix after its name.
func (c client) download(suffix, form string) reply {
	_, rest, _ := strings.Cut(c.call("mod_assign_get_submissions", "assignmentids[0]=7").body, `"fileurl":"`)
	address, _, _ := strings.Cut(rest, `"`)
	return c.must(c.postForm(address+suffix, form))
}
