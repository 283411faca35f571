package report_test

import (
	"bytes"
	"compress/zlib"
	"io"
	"slices"
	"testing"

	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report/browsertest"
)

// A PDF stores text as numbers of glyphs, so the test gives the headings a color that nothing else has.
func headingsAreOnTheSecondSheet(t *testing.T, b browsertest.Tab) {
	class := slices.Repeat([]summary.Summary{summary.Of(assessed(accepted()))}, 100)
	b.Open(t, indexPage(t, class))
	browsertest.Value[string](t, b, `document.querySelector("#submissions thead th").style.color = "rgb(255, 0, 0)"`)
	printed, err := chromedp.Call(b, cdppage.PrintToPDF, cdppage.PrintToPDFParams{PageRanges: "2"})
	if err != nil {
		t.Fatal(err)
	}
	const fillRed = "1 0 0 rg"
	if !bytes.Contains(unpackStreams(printed.Data), []byte(fillRed)) {
		t.Error("the second sheet has no column headings")
	}
	b.CheckQuiet(t)
}

// unpackStreams returns the contents of the compressed streams of a PDF, which include its drawing commands.
func unpackStreams(pdf []byte) []byte {
	var all bytes.Buffer
	for stream := range bytes.SplitSeq(pdf, []byte("stream\n")) {
		if reader, err := zlib.NewReader(bytes.NewReader(stream)); err == nil {
			_, _ = io.Copy(&all, reader) // a damaged stream only makes the caller's search fail
		}
	}
	return all.Bytes()
}

func searchFindsByHeading(t *testing.T, b browsertest.Tab) {
	var class []summary.Summary
	for _, name := range []string{"Ada", "Ben", "Cy", "Dee"} {
		student := summary.Of(assessed(accepted()))
		student.ID, student.Name, student.SHA256, student.SourceSHA256 = name, name, name, name
		class = append(class, student)
	}
	class[1].SHA256, class[1].SourceSHA256 = "Ada", "Ada"
	class[2].Unfinished.Title = "stage 2-fetch is missing or not working"
	class[3].Mistakes = []summary.ClaimedMistake{{ID: "early-rejoin", Certain: true}}
	b.Open(t, indexPage(t, class))
	for query, want := range map[string][]string{
		"identical": {"Ada", "Ben"}, "unfinished": {"Cy"}, "early-rejoin": {"Dee"},
	} {
		browsertest.Value[string](t, b, `document.getElementById("search").value = ""`)
		b.Do(t, chromedp.SendKeys(chromedp.CSS("#search"), query))
		if got := column(t, b, 0); !slices.Equal(got, want) {
			t.Errorf("%q finds %q, want %q", query, got, want)
		}
	}
	b.CheckQuiet(t)
}
