package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	link      = regexp.MustCompile(`\]\(([^()\s#:]*)#?([^()\s:]*)\)`)
	heading   = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInSlug = regexp.MustCompile(`[^a-z0-9 _-]`)
)

// documents returns the paths of all documents, relative to this folder.
func documents(t *testing.T) []string {
	t.Helper()
	pages, err := filepath.Glob("*/*.md")
	if err != nil {
		t.Fatal(err)
	}
	return append(pages, "README.md", "../README.md", "../deploy/README.md", "../runner/README.md")
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// slugs returns the anchors that GitHub generates for the headings in text.
func slugs(text string) []string {
	var all []string
	for _, found := range heading.FindAllStringSubmatch(text, -1) {
		slug := notInSlug.ReplaceAllString(strings.ToLower(found[1]), "")
		all = append(all, strings.ReplaceAll(slug, " ", "-"))
	}
	return all
}

func TestDocumentLinksResolve(t *testing.T) {
	for _, document := range documents(t) {
		for _, found := range link.FindAllStringSubmatch(read(t, document), -1) {
			target := document
			if found[1] != "" {
				target = filepath.Join(filepath.Dir(document), found[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s: %v", document, found[1], err)
			} else if found[2] != "" && !slices.Contains(slugs(read(t, target)), found[2]) {
				t.Errorf("%s links to the heading %q, which %s does not have", document, found[2], target)
			}
		}
	}
}

func TestTheIndexListsEveryPage(t *testing.T) {
	index := read(t, "README.md")
	for _, document := range documents(t) {
		if document != "README.md" && !strings.Contains(index, "("+filepath.ToSlash(document)+")") {
			t.Errorf("docs/README.md has no link to %s", document)
		}
	}
}

func TestTheReadmeAsksForTheGoVersionOfTheModule(t *testing.T) {
	asked := regexp.MustCompile(`Go ([0-9]+\.[0-9]+) or later`).FindStringSubmatch(read(t, "../README.md"))
	if asked == nil || !strings.Contains(read(t, "../go.mod"), "\ngo "+asked[1]+".") {
		t.Errorf("README.md asks for %q, and go.mod for another version", asked)
	}
}

// A map that names a file which has moved sends a maintainer to the wrong place.
func TestThePathsInTheMapExist(t *testing.T) {
	path := regexp.MustCompile("`((?:cases|cmd|grader|internal|reference|runner|script)/[^` ]+)`")
	for _, document := range []string{"development/architecture.md", "development/contributing.md"} {
		for _, found := range path.FindAllStringSubmatch(read(t, document), -1) {
			name := strings.Replace(found[1], "TRACK", "isr", 1)
			if strings.HasPrefix(name, "script/") {
				name = "cmd/isrgrade/e2e/testdata/" + name
			}
			if _, err := os.Stat(filepath.Join("..", name)); err != nil {
				t.Errorf("%s names %s: %v", document, found[1], err)
			}
		}
	}
}

func TestTheWorkflowsUseTheGoVersionOfTheModule(t *testing.T) {
	version := regexp.MustCompile(`\ngo ([0-9]+\.[0-9]+)\.`).FindStringSubmatch(read(t, "../go.mod"))[1]
	for _, name := range []string{"ci", "eval", "release"} {
		workflow := read(t, "../.github/workflows/"+name+".yml")
		if strings.Count(workflow, "go-version: "+version+".x") != strings.Count(workflow, "actions/setup-go@") {
			t.Errorf("%s.yml must ask for the newest patch of Go %s in each job", name, version)
		}
	}
}
