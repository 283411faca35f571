package moodle

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha1"
	"errors"
	"fmt"
	"mime/multipart"
	"net/url"
	"regexp"
	"strconv"
)

// sha1InETag finds the digest in an ETag, to which a proxy may have added a prefix or suffix.
var sha1InETag = regexp.MustCompile(`\b[0-9a-f]{40}\b`)

// Download returns the content of a file, after checking its size and digest. The error is [ErrFileChanged] if the file
// has been replaced or removed since it was listed.
func (c *Client) Download(ctx context.Context, file File) ([]byte, error) {
	if file.Size > MaxFileSize {
		return nil, c.errorOf(ErrTooLarge, file.Name)
	}
	form := url.Values{"token": {c.token}}.Encode()
	return c.retrying(ctx, func() ([]byte, error) {
		reply, err := c.post(ctx, file.URL, formType, []byte(form))
		if err == nil {
			err = c.checkDownload(file, reply)
		}
		return reply.body, err
	})
}

// checkDownload tells a file from a damaged one, and from an error that Moodle has sent in its place. Only the digest
// shows that a student's file is no error, if it looks like one.
func (c *Client) checkDownload(file File, reply response) error {
	digest := sha1InETag.FindString(reply.etag)
	if digest == "" {
		if err := c.failureIn(reply.body); err != nil {
			return err
		}
	} else if digest != fmt.Sprintf("%x", sha1.Sum(reply.body)) {
		return c.errorOf(ErrBadReply, file.Name+" does not match its checksum")
	}
	if int64(len(reply.body)) != file.Size {
		return c.errorOf(ErrFileChanged, file.Name)
	}
	return nil
}

// Upload adds a file to a draft, which is a private area of the teacher, and returns the draft's id. The draft 0 is a
// new one. Of file, only the name and the folder count. No student sees a draft, so a caller may start over after an
// error.
func (c *Client) Upload(ctx context.Context, draft int64, file File, content []byte) (int64, error) {
	var body bytes.Buffer // writing to it cannot fail
	form := multipart.NewWriter(&body)
	form.WriteField("token", c.token)
	form.WriteField("itemid", strconv.FormatInt(draft, 10))
	if file.Folder != "" {
		form.WriteField("filepath", file.Folder)
	}
	part, _ := form.CreateFormFile("file_1", file.Name)
	part.Write(content)
	form.Close()
	type stored []struct {
		ItemID           int64
		Error, ErrorType string
	}
	reply, err := patiently(ctx, func() (stored, error) {
		return c.request[stored](ctx, "/webservice/upload.php", form.FormDataContentType(), body.String())
	})
	switch {
	case errors.Is(err, errNoParameter): // PHP drops the whole of a request that is too large, with its token
		return 0, c.errorOf(ErrTooLarge, file.Name)
	case err != nil:
		return 0, err
	case len(reply) == 0:
		return 0, ErrBadReply
	case reply[0].ItemID == 0:
		return 0, c.errorOf(failure{ErrorCode: reply[0].ErrorType}.kind(), reply[0].Error)
	}
	return reply[0].ItemID, nil
}

func (c *Client) deletionCall(draft int64, name string, into *Readings) bundledCall {
	arguments := args{"draftitemid": draft, "files": []args{{"filepath": "/", "filename": name}}}
	return bundledCall{"core_files_delete_draft_files", arguments, func(reply []byte) error {
		deleted, _ := c.parse[struct{ ParentPaths []string }](reply) // After an error, the file is just not deleted.
		into.IsFileDeleted = len(deleted.ParentPaths) > 0
		return nil
	}}
}

// FeedbackFileLimit returns a size up to which a feedback file is sure to be saved. Moodle takes a larger one into a
// draft, and drops it in silence when it saves the form.
func (c *Client) FeedbackFileLimit(ctx context.Context, a Assignment) (int64, error) {
	const lowestLimit = 10 << 10 // that a course can choose
	type courses struct{ Courses []struct{ MaxBytes *int64 } }
	reply, err := c.read[courses](ctx, "core_course_get_courses_by_field", args{"field": "id", "value": a.Course})
	if len(reply.Courses) == 0 || reply.Courses[0].MaxBytes == nil {
		return lowestLimit, unlessRefusal(err)
	}
	return cmp.Or(*reply.Courses[0].MaxBytes, MaxFileSize), nil
}
