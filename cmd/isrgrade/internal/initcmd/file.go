package initcmd

import (
	"fmt"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

const configTemplate = `# The settings of one assignment. Keep this file from students.
# To see more settings, such as the limits: isrgrade batch --print-config

# The exercise: %s.
track: %s
%s# What the assignment is worth. Give it the same maximum on your platform.
%s
# The parts share the points in proportion to their weights. The defaults:
# weights:
%s# Faults of output, such as a debug print, cost at most 10%% of the points,
# or all of them with "strict: true". To set another percentage:
# output-penalty: 20
# Lateness costs nothing. To deduct points, and give none after three days:
# late: {deduct: 10%%, per: day, grace: 15m, until: 3d}
suites:
  # The edition of the built-in cases. Keep it while the assignment runs.
  edition: %d
  # To add visible cases, put their files into a folder, and name it here:
  # extra: extra
  # Each visible case is graded once more, hidden and with other numbers.
  # The hidden cases give a third of the points, or less if you add cases
  # outside the stages. batch and export print the shares.
  # Whoever has the seed can make them.
  hidden:
    seed: %d
    vary: true
`

func dialectLine(value string) string {
	if value == "" {
		return ""
	}
	if !dialect.IsName(value) {
		value = report.YAMLString(value)
	}
	return "dialect: " + value + "\n"
}

// pointsLine returns the key points. Without a total, it is a comment: a stated total tells decide that a bare number
// is of that total, whatever the sheet's maximum.
func pointsLine(total *result.Total) string {
	if total == nil {
		return "# points: 100"
	}
	return "points: " + total.String()
}

// weightLines returns the default weights of the stages and the hidden cases, as comments.
func weightLines(track *cases.Track) string {
	var lines strings.Builder
	weights := config.Default(track).Weights
	for _, stage := range track.Stages {
		fmt.Fprintf(&lines, "#   %s: %s\n", stage.ID, weights[stage.ID])
	}
	fmt.Fprintf(&lines, "#   %s: %s\n", config.HiddenPart, weights[config.HiddenPart])
	return lines.String()
}
