package moodleroute

import (
	"bytes"
	"context"
	"errors"
	"reflect"
	"slices"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/report/pages"
)

// A form's files replace all feedback files of the attempt. This file therefore puts those of colleagues into the same
// draft as the student's page.

// The page has the name that it gets from feedback.zip, unless a colleague's file has that.
const (
	pageName      = "feedback.html"
	otherPageName = "isrgrade-feedback.html"
)

// A draft holds the files for one write. The zero value leaves Moodle's files as they are.
type draft struct {
	id        int64
	name      string        // that of the page
	listed    []moodle.File // the files that the first student had when the draft was made
	hasOthers bool          // some of them are a colleague's

	isThere   bool // Moodle has exactly this page already
	isDropped bool // nothing is to be written
}

func isPageName(name string) bool { return name == pageName || name == otherPageName }

// uploadPage makes the draft for a write. If Moodle refuses a file, the grade goes without the page.
func (b *Book) uploadPage(ctx context.Context, w Write) (draft, error) {
	d, err := b.makeDraft(ctx, w)
	if errors.Is(err, moodle.ErrTooLarge) || errors.Is(err, moodle.ErrRefused) ||
		errors.Is(err, moodle.ErrFileChanged) {
		b.fail(PageRefused, w, ": "+err.Error())
		d, err = draft{}, nil
	}
	d.isDropped = d.id == 0 && w.Grade == nil
	return d, err
}

func (b *Book) makeDraft(ctx context.Context, w Write) (d draft, err error) {
	if err := b.reread(ctx, w.students); err != nil {
		return d, err
	}
	d.listed = w.students[0].feedbackFiles(w.attempt)
	others, hasPage, err := b.downloadOthers(ctx, d.listed, w.Page.HTML)
	if err != nil {
		return draft{}, err
	}
	if d.isThere = hasPage && w.Grade == nil; d.isThere {
		return d, nil
	}
	d.name, d.hasOthers = pageName, others != nil
	if slices.ContainsFunc(others, func(other attachment) bool { return other.Name == pageName }) {
		d.name = otherPageName
	}
	for _, file := range append(others, attachment{moodle.File{Name: d.name, Folder: "/"}, w.Page.HTML}) {
		if d.id, err = b.Client.Upload(ctx, d.id, file.File, file.content); err != nil {
			return draft{}, err
		}
	}
	return d, nil
}

type attachment struct {
	moodle.File
	content []byte
}

// downloadOthers returns the files that are no page of ours, and reports whether one of the rest is the given page.
func (b *Book) downloadOthers(ctx context.Context, files []moodle.File, page []byte) ([]attachment, bool, error) {
	var others []attachment
	hasPage := false
	for _, file := range files {
		content, err := b.Client.Download(ctx, file)
		if err != nil {
			return nil, false, err
		}
		if isPageName(file.Name) && pages.IsPage(content) {
			hasPage = hasPage || bytes.Equal(content, page)
			continue
		}
		others = append(others, attachment{file, content})
	}
	return others, hasPage, nil
}

// hasOtherFiles reports whether a colleague may have changed the students' files since the draft was made.
func (b *Book) hasOtherFiles(w Write, d draft) bool {
	first := w.students[0]
	return b.mayHaveUnseenFiles(first, w.attempt) || !reflect.DeepEqual(first.feedbackFiles(w.attempt), d.listed)
}

// listsFiles reports whether Moodle lists the feedback files of an attempt. It lists none before a marking workflow has
// released them.
func (b *Book) listsFiles(s *student, attempt int) bool {
	return !s.isUnreleased(b.Live.Assignment) || attempt < s.Newest.Attempt
}

// mayHaveUnseenFiles reports whether a colleague may have added a feedback file that Moodle does not list.
func (b *Book) mayHaveUnseenFiles(s *student, attempt int) bool {
	return !b.listsFiles(s, attempt) && s.hasRecord && !b.Log.hasOnlyPage(s)
}

func (s *student) feedbackFiles(attempt int) []moodle.File {
	for _, earlier := range s.Status.Previous {
		if earlier.Submission.Attempt == attempt {
			return earlier.FeedbackFiles()
		}
	}
	return s.Status.Newest.FeedbackFiles()
}
