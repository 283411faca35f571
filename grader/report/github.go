package report

import (
	"encoding/json"
	"fmt"
	"io"
	"path"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// maxAnnotations is the maximum number of error annotations that GitHub shows for one step of a workflow.
const maxAnnotations = 10

// Size limits of an annotation, in bytes. An annotation is a message that GitHub displays with a workflow
// run. GitHub would show only part of a longer one.
const (
	maxAnnotationTitle = 200
	maxAnnotationText  = 4096
)

// WriteGitHub writes a result as the log of a GitHub Actions step. The log has plain lines for the
// stages and their first failures, an ::error command for each mistake and failed stage, and the two
// notices from which GitHub Classroom reads the points.
//
// GitHub's runner executes commands that it finds in the log: "::" at the start of a line and "##["
// anywhere. A submission must not be able to inject such a command through its output. WriteGitHub
// therefore alters both patterns in plain lines, and uses ::stop-commands:: to disable commands while
// those lines are printed. Printing the token enables commands again, so the token must be unguessable.
// Text inside the commands that WriteGitHub itself writes is percent-escaped.
func WriteGitHub(w io.Writer, result result.Result, options Options, token string) error {
	out := new(strings.Builder)
	out.WriteString("::stop-commands::" + token + "\n")
	for _, line := range append(logLines(result), failureLog(result, options)...) {
		out.WriteString(plainLine(line) + "\n")
	}
	out.WriteString("::" + token + "::\n")
	for _, command := range errorCommands(result, options) {
		out.WriteString(command + "\n")
	}
	total, err := json.Marshal(classroomTotal{result.Score, result.MaxScore})
	if err != nil {
		return fmt.Errorf("write the GitHub log: %w", err)
	}
	points := "Points " + result.Score.String() + "/" + result.MaxScore.String()
	out.WriteString(annotation{"notice", "Autograding complete", points}.command() + "\n")
	out.WriteString(annotation{"notice", "Autograding report", string(total)}.command() + "\n")
	return writeOutput(w, "the GitHub log", out.String())
}

// classroomTotal is the JSON in the notice "Autograding report", from which GitHub Classroom reads the
// points.
type classroomTotal struct {
	TotalPoints result.Points `json:"totalPoints"`
	MaxPoints   result.Points `json:"maxPoints"`
}

// annotation is a message that GitHub displays with a workflow run. It is created by printing a workflow command, a line of
// the form "::LEVEL title=TITLE::MESSAGE".
type annotation struct{ level, title, message string }

func (a annotation) command() string { return a.commandWith("") }

// commandWith formats the annotation as a workflow command, with extra properties before the title. Each
// property must end in a comma, as in "file=a.py,line=3,".
func (a annotation) commandWith(properties string) string {
	return "::" + a.level + " " + properties + "title=" + escapeProperty(a.title) + "::" + escapeData(wording.Clip(a.message, maxAnnotationText))
}

// errorCommands returns the workflow commands for at most maxAnnotations annotations. Those that point
// to a source line come first.
func errorCommands(result result.Result, options Options) []string {
	var commands []string
	for _, f := range locationFindings(withoutAbsoluteFolder(result)) {
		properties := fmt.Sprintf("file=%s,line=%d,", escapeProperty(path.Clean(f.file)), f.line)
		commands = append(commands, annotation{f.level(), f.title(), f.message}.commandWith(properties))
	}
	for _, a := range annotations(result, options) {
		commands = append(commands, a.command())
	}
	return commands[:min(len(commands), maxAnnotations)]
}

// escapeData and escapeProperty escape the message and the properties of a workflow command, and replace
// invisible characters with visible symbols. They also insert a space into "##[". That is only a
// precaution, since GitHub's runner does not look for "##[" in a line that is a "::" command.
func escapeData(text string) string {
	return strings.NewReplacer("%", "%25", "\n", "%0A").Replace(disarmCommand(textfmt.VisibleLines(text)))
}

func escapeProperty(text string) string {
	return strings.NewReplacer("%", "%25", ":", "%3A", ",", "%2C").Replace(disarmCommand(wording.Clip(textfmt.Visible(text), maxAnnotationTitle)))
}

// plainLine returns text as a line that GitHub's runner cannot mistake for a command. Indenting is not
// enough, because the runner skips spaces before "::".
func plainLine(text string) string {
	text = disarmCommand(wording.Clip(textfmt.Visible(text), maxAnnotationText))
	if strings.HasPrefix(strings.TrimLeft(text, " "), "::") {
		return "| " + text
	}
	return text
}

func disarmCommand(text string) string { return strings.ReplaceAll(text, "##[", "## [") }

func logLines(result result.Result) []string {
	outcome := fmt.Sprintf("%s: %s, %s of %s points", result.Program, wording.VerdictText(result.Verdict), result.Score, result.MaxScore)
	lines := []string{wording.JoinWith(" in the ", outcome, wording.Exercise(result))}
	for _, stage := range result.Stages {
		lines = append(lines, fmt.Sprintf("  %-18s %6s of %-6s %d of %s",
			stage.ID, stage.Score, stage.MaxScore, stage.Passed, textfmt.Plural(stage.Cases, "case", "cases")))
	}
	for _, note := range runNotes(result) {
		lines = append(lines, "  "+note)
	}
	return lines
}

// failureLog shows the first failed case of each stage.
func failureLog(result result.Result, options Options) []string {
	var lines []string
	for _, c := range firstFailures(result) {
		lines = append(lines, "", wording.CaseName(c)+": "+wording.FailureTitle(c))
		for _, line := range failureLines(result, c, options) {
			lines = append(lines, "  "+line)
		}
	}
	return lines
}

// annotations returns the problems without a source line, most important first.
func annotations(result result.Result, options Options) []annotation {
	var all []annotation
	if result.Error != "" {
		all = append(all, annotation{"error", "The grader failed", result.Error})
	}
	if build := result.Build; build != nil {
		title := wording.Capitalized(wording.BuildProblem(build)) + ": " + build.Reason
		all = append(all, annotation{"error", title, buildText(build)})
	}
	for _, d := range diagnoses(result) {
		all = append(all, annotation{"error", d.summary, joinLines(d.details, d.example)})
	}
	for _, c := range firstFailures(result) {
		title := wording.CaseName(c) + ": " + wording.FailureTitle(c)
		all = append(all, annotation{"error", title, strings.Join(failureLines(result, c, options), "\n")})
	}
	return all
}
