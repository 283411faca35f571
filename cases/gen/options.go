package gen

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
)

// These limits keep generation from running for hours.
const (
	maxCountOption    = 10_000
	maxCommandsOption = 10_000
)

func (o Options) withDefaults(track *cases.Track) Options {
	o.Commands = cmp.Or(o.Commands, MaxCommands)
	if o.Mistakes == nil {
		o.Mistakes = mistakesUpTo(track, o.Stage)
	}
	return o
}

// check returns an *OptionError for the first invalid option.
func (o Options) check(exercise *Exercise) error {
	return cmp.Or(
		checkRange("the number of traces", o.Count, maxCountOption),
		checkRange("the number of followers", o.Followers, exercise.MaxFollowers),
		checkRange("the number of commands", o.Commands, maxCommandsOption),
		o.checkStage(&exercise.Track),
		o.checkMistakes(&exercise.Track),
	)
}

func checkRange(option string, got, limit int) error {
	if 0 <= got && got <= limit {
		return nil
	}
	if limit == 0 {
		return &OptionError{option, fmt.Sprint(got), "omit it, since this track does not have the option"}
	}
	return &OptionError{option, fmt.Sprint(got), fmt.Sprintf("give a number from 1 to %d", limit)}
}

func (o Options) checkStage(track *cases.Track) error {
	if o.Stage == "" || track.StageIndex(o.Stage) >= 0 {
		return nil
	}
	var ids []string
	for _, stage := range track.Stages {
		ids = append(ids, stage.ID)
	}
	return &OptionError{"the stage", fmt.Sprintf("%q", o.Stage), "give one of " + strings.Join(ids, ", ")}
}

func (o Options) checkMistakes(track *cases.Track) error {
	for i, entry := range o.Mistakes {
		mistake := &track.Catalogue[entry]
		if slices.Contains(o.Mistakes[:i], entry) {
			return &OptionError{"the list of mistakes", mistake.ID + " twice", "name each mistake once"}
		}
		if o.Stage != "" && isLater(track, mistake.Stage, o.Stage) {
			return &OptionError{
				"the mistake", mistake.ID,
				fmt.Sprintf("it breaks a rule of stage %s, which no trace of stage %s needs; omit it or give a later stage", mistake.Stage, o.Stage),
			}
		}
	}
	return nil
}

// summary describes in one line how to generate the same suite again.
func (o Options) summary(track *cases.Track) string {
	parts := []string{fmt.Sprintf("isrgrade %s seed %d", Version, o.Seed)}
	if !track.Usual { // not the default track
		parts = append(parts, "track "+track.ID)
	}
	if track.Dialect != nil { // another trace format, such as a course's
		parts = append(parts, "dialect "+track.DialectName())
	}
	if o.Stage != "" {
		parts = append(parts, "stage "+o.Stage)
	}
	if o.Followers > 0 {
		parts = append(parts, fmt.Sprintf("followers %d", o.Followers))
	}
	if o.Commands != MaxCommands {
		parts = append(parts, fmt.Sprintf("commands %d", o.Commands))
	}
	if o.Count > 0 {
		parts = append(parts, fmt.Sprintf("count %d", o.Count))
	}
	return strings.Join(parts, ", ")
}

var summaryPattern = regexp.MustCompile(`isrgrade gen/\d+ seed \d+[^:]*?(?:, count (\d+))?, (?:additional )?trace \d`)

// CountOf returns the Options.Count with which the text of a trace file was generated. It reports false for any other
// text. The first comment of a generated trace has this figure, in a form that is part of [Version].
func CountOf(text string) (count int, isGenerated bool) {
	match := summaryPattern.FindStringSubmatch(text)
	if match == nil {
		return 0, false
	}
	count, _ = strconv.Atoi(match[1]) // a suite without a count has 0
	return count, true
}
