package report_test

import (
	"io"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// page writes a page to a file and returns its URL.
func page(t *testing.T, write func(io.Writer) error) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "page.html")
	file, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	if err := write(file); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	return (&url.URL{Scheme: "file", Path: name}).String()
}

func studentPage(t *testing.T, r result.Result) string {
	return page(t, func(w io.Writer) error { return writeHTML(w, r) })
}

func indexPage(t *testing.T, class []summary.Summary) string {
	return page(t, func(w io.Writer) error {
		return classpage.Write(w, attention.Index{Title: "Distributed systems", Summaries: class, Page: studentPath})
	})
}

func studentPath(s summary.Summary) string { return "students/" + s.ID + ".html" }
