package e2e

import (
	"crypto/sha256"
	"fmt"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fatih/color"
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func checkGenerated(t *testing.T, name, text string) {
	t.Helper()
	if *update {
		if err := os.WriteFile(filepath.Join(root, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if textOf(t, root, name) != text {
		t.Errorf("%s is out of date; run make golden and read the diff", name)
	}
}

func TestIntegrationDocumentsShowTheHelpOfEachCommand(t *testing.T) {
	tier.Integration(t)
	page := ""
	processors := regexp.MustCompile(`(--jobs NUMBER\n[^(-]*\(default:\s+)[1-9]\d*`)
	var add func(path []string, commands []*cli.Command)
	add = func(path []string, commands []*cli.Command) {
		help := processors.ReplaceAllString(call(t, slices.Concat(path[1:], []string{"--help"})...).out, "${1}by processors")
		page += fmt.Sprintf("\n## %s\n\n```text\n%s\n```\n", strings.Join(path, " "), withoutRepeats(help))
		for _, command := range commands {
			add(slices.Concat(path, []string{command.Name}), command.VisibleCommands())
		}
	}
	add([]string{"isrgrade"}, rootcmd.New(&console.Console{}).VisibleCommands())
	page, shared := cutSharedOptions(page)
	const head = "# Commands\n\nThis is what `--help` prints for each command, without its repeats. " +
		"An option that has " +
		"no description is one of the\n[shared options](#shared-options). `make golden` writes this page.\n"
	checkGenerated(t, "docs/reference/commands.md", head+page+"\n## Shared options\n\n```text\n"+shared+"```\n")
}

// repeatedHelp matches what the help of the parent command says already, and what is the same for all commands.
var repeatedHelp = regexp.MustCompile(`(?m)^(NAME|CATEGORY|VERSION):\n(.+\n)+\n|^(USAGE|DESCRIPTION):\n|` +
	` \[command options\]|^(OPTIONS:\n)?   --help, -h\n( +show help\n)?`)

func withoutRepeats(help string) string {
	return strings.Trim(repeatedHelp.ReplaceAllString(help, ""), "\n")
}

// optionHelp matches the line that names an option, and the description below it.
var optionHelp = regexp.MustCompile(`(?m)^(   (--\S+).*\n)(?: {9}.*\n)+`)

// cutSharedOptions removes the descriptions that several commands of the page have, and returns them apart. An
// option with several such descriptions loses only the first, so that its name stays unambiguous.
func cutSharedOptions(page string) (rest, shared string) {
	isShared := map[string]bool{}
	for _, match := range optionHelp.FindAllStringSubmatch(page, -1) {
		help, firstLine, name := match[0], match[1], match[2]
		if isShared[name] || strings.Count(page, help) < 2 {
			continue
		}
		isShared[name] = true
		shared += help
		page = strings.ReplaceAll(page, help, firstLine)
	}
	return page, shared
}

func TestDocumentsShowValidSettings(t *testing.T) {
	_, text, _ := strings.Cut(textOf(t, root, "docs/reference/grading.md"), "```yaml\n")
	text, _, _ = strings.Cut(text, "```")
	done := call(t, "batch", "--print-config", "--config", writeFile(t, t.TempDir(), "grading.yaml", text))
	checkContains(t, done.out, "vary: true", "title: Replication")
}

var colorCode = regexp.MustCompile("\x1b\\[([0-9;]*)m")

// A terminal gets parts of a report early, depending on time. The colors therefore come from writing the result again.
func TestIntegrationDocumentsShowAReportInColor(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.py")
	const program = "submissions/isr/wrong_answer/shrink-at-limit.py"
	r, err := result.ReadJSON(strings.NewReader(callWithSearch(t, "check", "--json", program).out))
	if err != nil {
		t.Fatal(err)
	}
	if r.Confinement != "full" {
		t.Skipf("the documents show a machine that allows full; this one allows %v", r.Confinement)
	}
	// JSON lacks the command, the saved input, the choice of notes and the source text.
	r.Run = []string{"python3", program}
	saveInput := func(input string) string {
		return fmt.Sprintf("~/.cache/isrgrade/inputs/%.4x.txt", sha256.Sum256([]byte(input)))
	}
	example := r.Mistakes[0].Counterexample
	example.Notes = []result.Note{{Step: 1, Text: strings.TrimSpace(example.Reasoning[1])}}
	for i, at := range r.Locations {
		r.Locations[i].Source = strings.Split(textOf(t, root, program), "\n")[at.Line-1]
	}
	defer func(before bool) { color.NoColor = before }(color.NoColor)
	color.NoColor = false
	t.Setenv("NO_COLOR", "")
	var text strings.Builder
	if err := report.WriteText(&text, r, report.TextOptions{SaveInput: saveInput}); err != nil {
		t.Fatal(err)
	}
	home := t.TempDir()
	printed := callInEnv(t, []string{withSearch, "HOME=" + home, "XDG_CACHE_HOME="}, "", "check", program).out
	checkContains(t, colorCode.ReplaceAllString(text.String(), ""), strings.Split(printed, "\n")...)
	// The program's path is too long for the picture, so it gets the name that the README uses.
	shorten := strings.NewReplacer(program, "leader.py", filepath.Base(program), "leader.py")
	shown := shorten.Replace("$ isrgrade check " + program + "\n" + text.String())
	if long := regexp.MustCompile(`.{81,}`).FindString(colorCode.ReplaceAllString(shown, "")); long != "" {
		t.Errorf("the picture would cut off the line %q", long)
	}
	checkGenerated(t, "docs/pictures/report.svg", terminalSVG(shown))
}

// terminalSVG draws text of 80 columns with its color codes.
func terminalSVG(text string) string {
	const lineHeight = 18
	lines := strings.Split(strings.TrimSpace(text), "\n")
	svg := fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="710" height="%[1]d" viewBox="0 0 710 %[1]d">
<style>text{font:14px Menlo,Consolas,"DejaVu Sans Mono",monospace;white-space:pre;fill:#d4d8de}
.c1{font-weight:bold;fill:#fff}.c2{fill:#939ba6}.c31{fill:#ff7b72}.c32{fill:#56d364}</style>
<rect width="100%%" height="100%%" rx="8" fill="#161b22"/>
`, (len(lines)+2)*lineHeight)
	for i, line := range lines {
		spans := colorCode.ReplaceAllStringFunc(html.EscapeString(line), func(code string) string {
			return `</tspan><tspan class="c` + strings.ReplaceAll(strings.Trim(code, "\x1b[m"), ";", " c") + `">`
		})
		svg += fmt.Sprintf(`<text x="16" y="%d" xml:space="preserve"><tspan>%s</tspan></text>`+"\n", 30+i*lineHeight, spans)
	}
	return svg + "</svg>\n"
}
