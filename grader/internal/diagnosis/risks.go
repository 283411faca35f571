package diagnosis

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases/dialect"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// RunRisks returns the risks in a program's output: the reasons for which the online course "Build Kafka" may
// reject it. The course's own tests, the public cases, compare exactly. RunRisks ignores hidden cases, and
// applies only to the course's dialect (its line format).
func (x *Exercise) RunRisks(runs []trial.Run) []result.Risk {
	if x.exercise.DialectName() != dialect.Course {
		return nil
	}
	runs = lists.Filter(runs, trial.IsVisible)
	var risks []result.Risk
	if line := x.unorderedLine(runs); line != "" {
		risks = append(risks, result.Risk{ID: "isr-order", Text: "The ISR is not sorted by id: `" + trial.Shortened(line) + "`"})
	}
	// On Windows the language's runtime adds the \r, and it will not do so on the course's server.
	if runtime.GOOS != "windows" && slices.ContainsFunc(runs, func(r trial.Run) bool { return r.CRLF }) {
		risks = append(risks, result.Risk{ID: "crlf", Text: `Lines end with \r\n (CRLF), and the course compares exactly. Use \n.`})
	}
	if slices.ContainsFunc(runs, x.hasTrailingBlanks) {
		risks = append(risks, result.Risk{ID: "trailing-blanks", Text: "Lines end with blanks, and the course compares exactly."})
	}
	if at := slices.IndexFunc(runs, func(r trial.Run) bool { return hints.OnlyExitCodeIsWrong(&r) }); at >= 0 {
		risks = append(risks, result.Risk{ID: "exit-code", Text: fmt.Sprintf("It ends with status %d, which the hosted grader may reject.", runs[at].Outcome.ExitCode)})
	}
	switch failed := lists.Filter(runs, failsCourseTest); {
	case len(failed) == 1:
		risks = append(risks, result.Risk{ID: result.RiskCourseTest, Text: "It fails the course's test " + failed[0].Name + "."})
	case len(failed) > 1:
		risks = append(risks, result.Risk{ID: result.RiskCourseTest, Text: fmt.Sprintf("It fails the course's test %s and %d more.", failed[0].Name, len(failed)-1)})
	}
	return risks
}

// failsCourseTest reports whether a run fails one of the online course's own tests. A wrong exit code alone does not count,
// because the course's test script ignores it.
func failsCourseTest(r trial.Run) bool {
	return r.Public && r.Failed() && r.JudgeErr == nil && !hints.OnlyExitCodeIsWrong(&r)
}

func (x *Exercise) hasTrailingBlanks(r trial.Run) bool {
	return slices.ContainsFunc(r.Lines, func(line string) bool {
		line = strings.TrimSuffix(line, "\r")
		return strings.TrimRight(line, " \t") != line && x.printedISR(line) != ""
	})
}

// printedISR returns the ISR of a reply as the program printed it, or "" if the line is no reply.
func (x *Exercise) printedISR(line string) string {
	if handout, isReply := x.exercise.ReadReply(strings.TrimRight(line, " \t\r")); isReply {
		return trial.FieldValues(handout)[reference.LabelISR]
	}
	return ""
}

// unorderedLine returns an output line whose ISR is not sorted by id. It returns "" if the program always sorts the ISR by
// id, or always lists it in the order of the trace's header. It prefers a short line that is in neither order.
func (x *Exercise) unorderedLine(runs []trial.Run) string {
	var neither, unsorted string
	keepsHeaderOrder := true
	for i := range runs {
		for _, line := range runs[i].Lines {
			ids, positions := membersOf(x.printedISR(line), runs[i].Trace.Config.Brokers)
			ascending, asInHeader := slices.IsSorted(ids), slices.IsSorted(positions)
			keepsHeaderOrder = keepsHeaderOrder && asInHeader
			if !ascending {
				unsorted = shorter(unsorted, line)
			}
			if !ascending && !asInHeader {
				neither = shorter(neither, line)
			}
		}
	}
	if keepsHeaderOrder {
		return ""
	}
	return strings.TrimSpace(cmp.Or(neither, unsorted))
}

// membersOf returns the ids in a list, and their positions in replicas. It returns nil unless the list has only
// replicas, each once.
func membersOf(list string, replicas []int64) (ids []int64, positions []int) {
	for word := range strings.SplitSeq(list, ",") {
		id, err := strconv.ParseInt(word, 10, 64)
		if err != nil || !slices.Contains(replicas, id) || slices.Contains(ids, id) {
			return nil, nil
		}
		ids, positions = append(ids, id), append(positions, slices.Index(replicas, id))
	}
	return ids, positions
}

// shorter returns the shorter of two lines. If kept is "", it returns line.
func shorter(kept, line string) string {
	if kept == "" || len(line) < len(kept) {
		return line
	}
	return kept
}

// unscoredRisk returns the risk of a program that passes every case but fails example, which comes from one of
// the extra traces that are worth no points.
func (x *Exercise) unscoredRisk(example *result.Counterexample) result.Risk {
	risk := result.Risk{ID: "unscored-trace", Text: "It fails an unscored trace, so it may fail the course's hidden tests."}
	if c, err := x.CounterexampleCase(example); err == nil {
		if ids, header := c.Trace.Config.Brokers, c.Trace.Header(); ids[0] != slices.Min(ids) {
			risk.Text = "It fails a trace whose leader is not the lowest id: `" + header[len(header)-1] + "`"
		}
	}
	return risk
}
