// Package moodle is a client of Moodle's web service, for what a teacher does with one assignment.
//
// The token goes only to the client's site, over https or on loopback, and in the body of a request. No redirect is
// followed, and no error has the token. Reads are retried with backoff, or when the site says so. Writes are never
// repeated, since a grade can use up a student's attempt.
package moodle

import (
	"bytes"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/sethvargo/go-retry"
)

// MaxFileSize is the limit on a file or another reply, in bytes. The list of a class of 500 takes about 1 MB.
const MaxFileSize = 128 << 20

const (
	maxRetries = 4
	maxWait    = 10 * time.Minute // for one request, in all, while the site says that it is busy
	formType   = "application/x-www-form-urlencoded"
)

// A Client calls one site with one token. It is safe for concurrent use.
type Client struct {
	Backoff time.Duration // the pause before the first retry of a read; each further one is twice as long

	site, token string
	http        *http.Client
}

// NewClient returns a client for the Site of an [Address]. The token may be "" for [Client.PublicConfig] and
// [Client.RequestToken].
func NewClient(site, token string) *Client {
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	client := &http.Client{CheckRedirect: stay, Timeout: 5 * time.Minute}
	return &Client{Backoff: 250 * time.Millisecond, site: site, token: token, http: client}
}

// String returns the site, so that printing a client does not show its token.
func (c *Client) String() string { return c.site }

// errorOf returns an error with a text from the server, which is quoted and shortened, and never has the token.
func (c *Client) errorOf(kind error, text string) error {
	if c.token != "" {
		text = strings.ReplaceAll(text, c.token, "TOKEN")
	}
	return fmt.Errorf("%w: %.300q", kind, text)
}

// A response is the part of an HTTP response that matters here.
type response struct {
	body []byte
	etag string
}

// post makes one request. Only it touches the network.
func (c *Client) post(ctx context.Context, address, contentType string, body []byte) (response, error) {
	if !isOfSite(c.site, address) {
		return response{}, c.errorOf(ErrOtherSite, address)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return response{}, c.errorOf(ErrOtherSite, address)
	}
	request.Header.Set("Content-Type", contentType)
	reply, err := c.http.Do(request)
	var content []byte
	if err == nil {
		defer reply.Body.Close()
		content, err = io.ReadAll(io.LimitReader(reply.Body, MaxFileSize+1))
	}
	switch {
	case ctx.Err() != nil:
		return response{}, ctx.Err()
	case err != nil:
		return response{}, c.errorOf(ErrConnection, err.Error())
	case len(content) > MaxFileSize:
		return response{}, ErrTooLarge
	case reply.StatusCode != http.StatusOK:
		return response{}, c.statusError(reply, content)
	}
	return response{content, reply.Header.Get("ETag")}, nil
}

func (c *Client) statusError(reply *http.Response, content []byte) error {
	if err := c.failureIn(content); err != nil {
		return err
	}
	wait := retryAfter(reply.Header)
	switch code := reply.StatusCode; {
	case wait > 0 && (code == http.StatusTooManyRequests || code == http.StatusServiceUnavailable):
		return busyError{c.errorOf(ErrBusy, reply.Status+"; retry after "+wait.String()), wait}
	case code >= 300 && code < 400:
		return c.errorOf(ErrOtherSite, reply.Header.Get("Location"))
	case code == http.StatusForbidden && len(content) == 0:
		return ErrServiceOff
	case code >= 500 || code == http.StatusTooManyRequests || code == http.StatusRequestTimeout:
		return c.errorOf(ErrConnection, reply.Status)
	case code == http.StatusRequestEntityTooLarge:
		return c.errorOf(ErrTooLarge, reply.Status)
	}
	return c.errorOf(ErrRefused, reply.Status)
}

// retryAfter returns the pause that a reply asks for, or 0.
func retryAfter(header http.Header) time.Duration {
	if seconds, err := strconv.ParseInt(header.Get("Retry-After"), 10, 32); err == nil {
		return time.Duration(seconds) * time.Second
	}
	until, err := http.ParseTime(header.Get("Retry-After"))
	if err != nil {
		return 0
	}
	if now, err := http.ParseTime(header.Get("Date")); err == nil {
		return until.Sub(now) // The site's clock may differ from ours.
	}
	return time.Until(until)
}

// patiently repeats a request for as long as the site turns it away and says when to come back, up to maxWait.
func patiently[T any](ctx context.Context, request func() (T, error)) (T, error) {
	var waited time.Duration
	for {
		value, err := request()
		busy, isBusy := errors.AsType[busyError](err)
		waited += busy.wait
		if !isBusy || waited > maxWait {
			return value, err
		}
		if err := busy.sleep(ctx); err != nil {
			return value, err
		}
	}
}

// retrying repeats a read while its error may pass.
func (c *Client) retrying[T any](ctx context.Context, read func() (T, error)) (T, error) {
	backoff := retry.WithMaxRetries(maxRetries, retry.NewExponential(c.Backoff))
	return retry.DoValue(ctx, backoff, func(context.Context) (T, error) {
		value, err := patiently(ctx, read)
		if errors.Is(err, errAccess) {
			value, err = read() // Moodle has now deleted an expired token, and says so
		}
		if IsLost(err) {
			err = retry.RetryableError(err)
		}
		return value, err
	})
}

// decode reads JSON in which a flag may be a number, and a time is in seconds since 1970, or 0 for none.
func decode(data []byte, into any) error {
	flag := json.UnmarshalFunc(func(text []byte, flag *bool) error {
		*flag = string(text) == "true" || string(text) == "1"
		return nil
	})
	moment := json.UnmarshalFunc(func(text []byte, moment *time.Time) error {
		var seconds int64
		err := json.Unmarshal(text, &seconds)
		if seconds > 0 {
			*moment = time.Unix(seconds, 0).UTC()
		}
		return err
	})
	unmarshalers := json.WithUnmarshalers(json.JoinUnmarshalers(flag, moment))
	return json.Unmarshal(data, into, json.MatchCaseInsensitiveNames(true), unmarshalers)
}

// parse returns the value of a reply, or the error that it reports.
func (c *Client) parse[T any](body []byte) (value T, err error) {
	if err := c.failureIn(body); err != nil {
		return value, err
	}
	if err := decode(body, &value); err != nil {
		return value, c.errorOf(ErrBadReply, err.Error())
	}
	return value, nil
}

// request posts to a script of the site, once, and parses the reply.
func (c *Client) request[T any](ctx context.Context, script, contentType, body string) (value T, err error) {
	reply, err := c.post(ctx, c.site+script, contentType, []byte(body))
	if err != nil {
		return value, err
	}
	return c.parse[T](reply.body)
}

// args are the arguments of a function of the web service. An element of a list has a name such as "ids[0]".
type args map[string]any

func (a args) encode() string {
	form := url.Values{}
	for name, value := range a {
		form.Set(name, fmt.Sprint(value))
	}
	return form.Encode()
}

// call calls a function of the web service once. It sends the sets of arguments in the given order, because PHP orders
// the elements of a list as they arrive, and not by their indices.
func (c *Client) call[T any](ctx context.Context, function string, arguments ...args) (T, error) {
	form := []string{args{"wstoken": c.token, "wsfunction": function, "moodlewsrestformat": "json"}.encode()}
	for _, set := range arguments {
		form = append(form, set.encode())
	}
	return c.request[T](ctx, "/webservice/rest/server.php", formType, strings.Join(form, "&"))
}

// read calls a function that changes nothing, and retries it.
func (c *Client) read[T any](ctx context.Context, function string, arguments ...args) (T, error) {
	return c.retrying(ctx, func() (T, error) { return c.call[T](ctx, function, arguments...) })
}
