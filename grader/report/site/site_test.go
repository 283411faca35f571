package site_test

import (
	"bytes"
	"compress/gzip"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/docs"
	"isrgrade/grader/report/site"
	"isrgrade/internal/playground"
	"isrgrade/internal/testing/tier"
)

// contents returns every track with its hand-written cases as the quiz's traces and a fake example,
// so that no search is needed.
func contents(t *testing.T) []site.Track {
	t.Helper()
	var all []site.Track
	for _, track := range tracks.All() {
		built, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		var traces []*cases.Trace
		for _, c := range built {
			traces = append(traces, c.Trace)
		}
		handout, err := docs.Handout(track.ID)
		if err != nil {
			t.Fatal(err)
		}
		example := &site.Example{Trace: traces[0], Right: "right <b>", Wrong: "wrong <i>"}
		all = append(all, site.Track{
			Track: &track, Handout: handout,
			Suites: [][]*cases.Trace{traces}, Shortest: []*site.Example{example},
		})
	}
	return all
}

func files(t *testing.T) map[string]string {
	t.Helper()
	siteFiles, err := site.Files(contents(t), "body { color: black }", nil)
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for _, file := range siteFiles {
		if _, twice := texts[file.Name]; twice {
			t.Errorf("%s is generated twice", file.Name)
		}
		texts[file.Name] = string(file.Text)
	}
	return texts
}

var linked = regexp.MustCompile(`(?:href|src)="([^"#]*)`)

func TestEveryLinkLeadsToAFileOfTheSite(t *testing.T) {
	texts := files(t)
	for name, text := range texts {
		if !strings.HasSuffix(name, ".html") {
			continue
		}
		for _, found := range linked.FindAllStringSubmatch(text, -1) {
			if _, ours := texts[found[1]]; !ours && found[1] != "" && found[1] != "data:," {
				t.Errorf("%s leads to %q, which is not a file of the site", name, found[1])
			}
		}
	}
}

var elementID = regexp.MustCompile(` id="([^"]*)"`)

func TestEveryPageHasOneTitleAndNoIDTwice(t *testing.T) {
	for name, text := range files(t) {
		if !strings.HasSuffix(name, ".html") {
			continue
		}
		if titles := strings.Count(text, "<h1"); titles != 1 {
			t.Errorf("%s has %d h1 headings", name, titles)
		}
		seen := map[string]bool{}
		for _, found := range elementID.FindAllStringSubmatch(text, -1) {
			if seen[found[1]] {
				t.Errorf("%s has the id %q twice", name, found[1])
			}
			seen[found[1]] = true
		}
	}
}

// The handouts link to each other in the repository.
func TestAHandoutLinksToThePageOfAnotherHandoutAndToNoOtherDocument(t *testing.T) {
	texts := files(t)
	if page := texts["produce-handout.html"]; !strings.Contains(page, `<a href="isr-handout.html">`) {
		t.Error("the handout of produce does not lead to that of isr")
	}
	if page := texts["failover-handout.html"]; !strings.Contains(page, `in the <a href="play.html#track=failover">`) {
		t.Error("the handout of failover does not lead to the playground")
	}
	if pictures := strings.Count(texts["failover-handout.html"], "<img "); pictures != 7 {
		t.Errorf("the handout of failover has %d of the 7 pictures of its scenes", pictures)
	}
}

func TestSiteLoadsNothingExternal(t *testing.T) {
	for name, text := range files(t) {
		text = strings.Replace(text, `xmlns="http://www.w3.org/2000/svg"`, "", 1) // a name, which no browser loads
		for _, address := range []string{"http://", "https://", "//cdn", "fetch(", "XMLHttpRequest", "WebSocket", "sendBeacon"} {
			if strings.Contains(text, address) {
				t.Errorf("%s contains %q", name, address)
			}
		}
	}
}

func playgroundProgram(t *testing.T) []byte {
	t.Helper()
	program, err := playground.Program(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return program
}

// maxBytes limits the compressed size of the whole site.
const maxBytes = 3 << 20

func TestIntegrationTheSiteIsSmall(t *testing.T) {
	tier.Integration(t)
	siteFiles, err := site.Files(contents(t), "", playgroundProgram(t))
	if err != nil {
		t.Fatal(err)
	}
	total := 0
	for _, file := range siteFiles {
		var packed bytes.Buffer
		// This level comes closest to the gzip of web servers. Go's default level barely compresses base64.
		writer, err := gzip.NewWriterLevel(&packed, 7)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := writer.Write(file.Text); err != nil {
			t.Fatal(err)
		}
		if err := writer.Close(); err != nil {
			t.Fatal(err)
		}
		total += packed.Len()
	}
	t.Logf("%d bytes compressed", total)
	if total > maxBytes {
		t.Errorf("the site has %d bytes compressed, more than %d", total, maxBytes)
	}
}

func TestMistakesAreShownEscapedWithTheirTraceInThePlayground(t *testing.T) {
	texts := files(t)
	for _, track := range tracks.All() {
		page := texts[track.ID+"-mistakes.html"]
		for _, metadata := range track.Names() {
			if !strings.Contains(page, `id="`+metadata.ID+`"`) {
				t.Errorf("%s: the page of mistakes has no %s", track.ID, metadata.ID)
			}
		}
		if strings.Contains(page, "<b>") || !strings.Contains(page, "right &lt;b&gt;") {
			t.Errorf("%s: a line of output is not escaped", track.ID)
		}
		address := "play.html#track=" + track.ID + "&amp;mistakes=" + track.Catalogue[0].ID + "&amp;trace="
		if !strings.Contains(page, address) {
			t.Errorf("%s: no link to the playground with the trace", track.ID)
		}
	}
}
