package moodleroute

import (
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

// A draft holds the files for one write. Without an id, it leaves Moodle's files as they are.
type draft struct {
	id   int64
	name string // that of the page
	// These are the files that the first student had when the draft was made, and the same divided into our own
	// unedited pages and the rest.
	listed        []moodle.File
	pages, others []attachment
}

type attachment struct {
	moodle.File
	content []byte
}

func isPageName(name string) bool { return name == pageName || name == otherPageName }

// pageFiles returns the files that saving the draft is meant to add, replace or remove.
func (d draft) pageFiles() (files []moodle.File) {
	if d.id == 0 {
		return nil
	}
	for _, page := range d.pages {
		files = append(files, page.File)
	}
	return append(files, moodle.File{Name: d.name})
}

// prepare makes the draft for a write. If the page cannot be sent safely, the grade goes without it.
func (s *sender) prepare(ctx context.Context, w Write) (draft, error) {
	d, err := s.download(ctx, w)
	if err == nil && w.Page != nil {
		err = s.addPage(ctx, w, &d)
	}
	if !isAboutFile(err) {
		return d, err
	}
	if w.Page != nil {
		s.fail(PageRefused, w, ": "+err.Error())
	}
	return d, nil
}

// isAboutFile reports whether an error concerns only the transfer of one file.
func isAboutFile(err error) bool {
	return moodle.IsRefusal(err) || errors.Is(err, moodle.ErrTooLarge) || errors.Is(err, moodle.ErrFileChanged)
}

// download gets the files that Moodle has. A write without a page needs them only in case of a [Surprise].
func (b *Book) download(ctx context.Context, w Write) (draft, error) {
	d := draft{listed: w.students[0].feedbackFiles(w.attempt)}
	for _, file := range d.listed {
		content, err := b.Client.Download(ctx, file)
		switch {
		case err != nil:
			return d, err
		case isPageName(file.Name) && b.IsUnedited(content):
			d.pages = append(d.pages, attachment{file, content})
		default:
			d.others = append(d.others, attachment{file, content})
		}
	}
	return d, nil
}

// addPage uploads the page with the colleagues' files, and sets the draft's id if that succeeds.
func (s *sender) addPage(ctx context.Context, w Write, d *draft) (err error) {
	d.name = pageName
	for _, other := range d.others {
		if other.Name == pageName {
			d.name = otherPageName
		}
		if isPageName(other.Name) && pages.IsPage(other.content) {
			s.fail(EditedPage, w, "")
		}
	}
	files := append(slices.Clone(d.others), attachment{moodle.File{Name: d.name, Folder: "/"}, w.Page.HTML})
	d.id, err = s.upload(ctx, files)
	// No student sees a draft, so one whose upload was cut off can be made anew.
	for try := 1; try < maxTries && moodle.IsLost(err); try++ {
		d.id, err = s.upload(ctx, files)
	}
	return err
}

// upload puts files into an empty draft, and returns its id, or 0 after an error.
func (s *sender) upload(ctx context.Context, files []attachment) (id int64, err error) {
	select {
	case id = <-s.emptyDrafts:
	default:
	}
	for _, file := range files {
		if id, err = s.Client.Upload(ctx, id, file.File, file.content); err != nil {
			return 0, err
		}
	}
	return id, nil
}

// hasOtherFiles reports whether a colleague may have changed the students' files since the draft was made.
func (b *Book) hasOtherFiles(w Write, d draft) bool {
	first := w.students[0]
	return b.mayHaveUnseenFiles(first, w.attempt) || !reflect.DeepEqual(first.feedbackFiles(w.attempt), d.listed)
}

// mayLoseFile reports whether saving a student's files again might drop one of a colleague.
func (b *Book) mayLoseFile(s *student, attempt int) bool {
	return slices.ContainsFunc(s.feedbackFiles(attempt), func(file moodle.File) bool {
		return file.Size > b.fileLimit && !b.Log.isSentPage(s, file)
	})
}

// listsFiles reports whether Moodle lists the feedback files of an attempt. It lists none before a marking workflow has
// released them.
func (b *Book) listsFiles(s *student, attempt int) bool {
	return !s.IsUnreleased(b.Live.Assignment) || attempt < s.Newest.Attempt
}

// mayHaveUnseenFiles reports whether a colleague may have added a feedback file that Moodle does not list.
func (b *Book) mayHaveUnseenFiles(s *student, attempt int) bool {
	return !b.listsFiles(s, attempt) && s.hasRecord && !b.Log.hasOnlyPage(s)
}

func (s *student) feedbackFiles(attempt int) []moodle.File {
	return s.Status.Attempt(attempt).FeedbackFiles()
}

// feedbackFile returns the file of a name that is in no folder, or the zero value.
func (s *student) feedbackFile(attempt int, name string) moodle.File {
	for _, file := range s.feedbackFiles(attempt) {
		if file.Name == name && file.Folder == "/" {
			return file
		}
	}
	return moodle.File{}
}

// hasSentPage reports whether a page was sent to a student, and is still there as far as Moodle lists the files.
func (b *Book) hasSentPage(s *student, attempt int, page pages.Page) bool {
	receipt := b.Log.receiptOf(s)
	isPage := func(file moodle.File) bool {
		return file.Name == receipt.PageName || receipt.PageName == "" && isPageName(file.Name)
	}
	isThere := !b.listsFiles(s, attempt) || slices.ContainsFunc(s.feedbackFiles(attempt), isPage)
	return receipt.Page == page.Digest && isThere
}

// RecognizePages adds to the log each page that Moodle has already, although the log does not say so. It may have come
// from feedback.zip, from an older release, or from a command that was killed. [Book.Pages] must be set.
func (b *Book) RecognizePages(ctx context.Context) error {
	for _, s := range b.students {
		attempt, _ := s.gradedAttempt(b.Live.Assignment)
		page, hasPage := b.Pages[s.person.ID]
		for _, file := range s.feedbackFiles(attempt) {
			if !hasPage || !isPageName(file.Name) || b.Log.isSentPage(s, file) || b.hasSentPage(s, attempt, page) {
				continue
			}
			content, err := b.Client.Download(ctx, file)
			if err == nil && b.IsUnedited(content) && pages.SaysTheSame(content, page.HTML) {
				// Without the file's name and time in the log, the next version of the page is compared too.
				err = b.Log.update([]*student{s}, func(_ int, receipt *Receipt) { receipt.Page = page.Digest })
			}
			if err != nil && !isAboutFile(err) {
				return err
			}
		}
	}
	return nil
}

// RevealedNames returns the students' names by the ids of their submissions, once blind marking has ended. The last run
// may still have known them as participants.
func (b *Book) RevealedNames() map[string]string {
	names := map[string]string{}
	for _, s := range b.students {
		if b.Live.BlindMarking && b.Live.RevealIdentities && !b.Live.TeamSubmission {
			names[s.person.ID] = s.FullName
		}
	}
	return names
}
