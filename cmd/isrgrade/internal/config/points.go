package config

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// PointsLine says in one line how the points are divided.
func (s Settings) PointsLine() string {
	var shares []string
	for _, stage := range s.Total.Stages(s.Suite.Stages()) {
		shares = append(shares, stage.ID+" "+stage.MaxScore.String())
	}
	return "the " + s.Total.String() + " points: " + strings.Join(shares, ", ")
}

// weightNotes returns a note for each part whose default weight gives it an unusual share of the points. The defaults are made
// for stages whose weights add up to 100.
func (c *Config) weightNotes(suite *grader.Suite) (notes []string) {
	var staged result.StageResult // the sum of the track's stages
	var visible result.Points
	for _, stage := range suite.Stages() {
		if suite.Track().StageIndex(stage.ID) >= 0 {
			staged.MaxScore += stage.MaxScore
			staged.Cases += stage.Cases
		}
		if stage.ID != HiddenPart && stage.ID != RandomPart {
			visible += stage.MaxScore
		}
	}
	usual := map[string]result.Points{HiddenPart: visible * hiddenWeight / 100, RandomPart: visible * randomWeight / 100}
	defaults := Default(suite.Track()).Weights
	for _, stage := range suite.Stages() {
		if stage.ID == cases.OwnStage && staged.Cases > 0 {
			usual[stage.ID] = staged.MaxScore * result.Points(stage.Cases) / result.Points(staged.Cases)
		}
		// A file from --print-config has "own: 100", although nobody chose it. With extra cases, that is no default.
		isChosen := slices.Contains(c.Named(), "weights."+stage.ID) && stage.ID != cases.OwnStage
		want, hasUsual := usual[stage.ID]
		origin := ", the default"
		if stage.ID == cases.OwnStage && c.Suites.Extra != "" {
			origin = ""
		}
		if hasUsual && !isChosen && c.Weights[stage.ID] == defaults[stage.ID] && 2*max(want, stage.MaxScore) > 3*min(want, stage.MaxScore) {
			notes = append(notes, fmt.Sprintf(
				"weights.%s is %s%s, which gives %s of the %s points to its %s; "+
					"set that weight if you want another share.",
				stage.ID, defaults[stage.ID], origin, c.Total().Of(stage.MaxScore), c.Total(),
				textfmt.Plural(stage.Cases, "case", "cases")))
		}
	}
	return notes
}

// averageWeight returns the weight that makes each case outside the stages worth as much as an average case of a stage.
func averageWeight(track *cases.Track, parts []grader.Part) int64 {
	var weight, staged, own int64
	for _, part := range parts {
		if track.StageIndex(part.ID) >= 0 && len(part.Cases) > 0 && part.Weight > 0 {
			weight += part.Weight
			staged += int64(len(part.Cases))
		}
		if part.ID == cases.OwnStage {
			own = int64(len(part.Cases))
		}
	}
	if staged == 0 {
		return 100 * ownWeight
	}
	return max(1, weight*own/staged)
}
