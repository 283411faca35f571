package config

import (
	"errors"
	"path"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/reference"
)

// ErrNoCase begins the error for an unknown name of a case.
var ErrNoCase = errors.New("no case is called")

// ChooseCases returns the named cases. A name is "3-shrink/exactly-lag-max" or just the
// part after the slash. A whole name wins over such a part of another.
func ChooseCases(track *cases.Track, all []cases.Case, names []string) ([]cases.Case, error) {
	var chosen []cases.Case
	for _, name := range names {
		i := slices.IndexFunc(all, func(c cases.Case) bool { return c.Name == name })
		if i < 0 {
			i = slices.IndexFunc(all, func(c cases.Case) bool {
				return hasName(c.Name, name) || hasName(c.SecretName, name)
			})
		}
		if i < 0 {
			return nil, usage.Errorf("%w %q%s", ErrNoCase, name, nearestCase(track, all, name))
		}
		chosen = append(chosen, all[i])
	}
	return chosen, nil
}

func hasName(full, name string) bool { return full != "" && (full == name || path.Base(full) == name) }

// nearestCase returns a suggestion to append to the error for an unknown case name. It prefers a stage
// of that name, then a case that shares a word with the name, then the case with the closest spelling.
func nearestCase(track *cases.Track, all []cases.Case, name string) string {
	if _, err := ChooseStages(track, []string{name}); err == nil {
		return " (it is a stage)"
	}
	if strings.HasPrefix(name, RandomPart+"/") {
		return " (of the cases of --random, only those of the last check are known; repeat it with its --seed)"
	}
	const minWordLength = 3
	for word := range strings.FieldsFuncSeq(path.Base(name), func(r rune) bool { return r == '-' || r == '_' }) {
		for _, c := range all {
			if len(word) >= minWordLength && strings.Contains(c.Name, word) {
				return usage.DidYouMean(c.Name)
			}
		}
	}
	var names []string
	for _, c := range all {
		names = append(names, c.Name)
	}
	return usage.DidYouMean(reference.Nearest(name, names))
}

// ChooseStages returns the ids of the named stages. A name is "3-shrink", "3" or "shrink".
func ChooseStages(track *cases.Track, names []string) ([]string, error) {
	var chosen, all []string
	for _, stage := range track.Stages {
		all = append(all, stage.ID)
	}
	for _, name := range names {
		i := slices.IndexFunc(all, func(id string) bool {
			number, word, _ := strings.Cut(id, "-")
			return name == id || name == number || name == word
		})
		if i < 0 {
			return nil, usage.Errorf("no stage is called %q%s; there are %s", name, usage.DidYouMean(reference.Nearest(name, all)), strings.Join(all, ", "))
		}
		chosen = append(chosen, all[i])
	}
	return chosen, nil
}

// CaseNames returns the set of the names of all cases in parts, the groups of cases that make up a suite.
func CaseNames(parts []grader.Part) map[string]bool {
	names := map[string]bool{}
	for _, part := range parts {
		for _, c := range part.Cases {
			names[c.Name] = true
		}
	}
	return names
}

// Filter returns a suite with only the named cases and stages. The argument parts must be the groups of
// cases that suite was built from. If no names are given, Filter returns the whole suite.
func Filter(suite *grader.Suite, track *cases.Track, parts []grader.Part, caseNames, stageNames []string) (*grader.Suite, error) {
	var all []cases.Case
	for _, part := range parts {
		all = append(all, part.Cases...)
	}
	caseNames, stageNames = sortNames(track, all, caseNames, stageNames)
	chosen, err := ChooseCases(track, all, caseNames)
	if err != nil {
		return suite, err
	}
	stages, err := ChooseStages(track, stageNames)
	if err != nil || len(chosen)+len(stages) == 0 {
		return suite, err
	}
	return suite.Only(func(c cases.Case) bool {
		return isInStages(track, c, stages) ||
			slices.ContainsFunc(chosen, func(named cases.Case) bool { return named.Name == c.Name })
	}), nil
}

// isInStages reports whether --stage selects a case. It keeps the exam, because the user has asked for that too, and
// the random cases that need no later rule.
func isInStages(track *cases.Track, c cases.Case, stages []string) bool {
	if len(stages) == 0 || c.Stage != RandomPart {
		return slices.Contains(stages, c.Stage) || c.Stage == ExamPart && len(stages) > 0
	}
	c.Stage = slices.Max(stages)
	_, needsLater := gen.StageNeeded(track, c)
	return !needsLater
}

// sortNames moves a stage that was given as a case to the stages, and the other way round. A bare number stays a case,
// since it may mean the third case as well as the third stage.
func sortNames(track *cases.Track, all []cases.Case, asCases, asStages []string) (caseNames, stageNames []string) {
	for i, name := range slices.Concat(asCases, asStages) {
		_, noCase := ChooseCases(track, all, []string{name})
		_, noStage := ChooseStages(track, []string{name})
		isCase := i < len(asCases)
		if (noCase == nil) != (noStage == nil) && strings.Trim(name, "0123456789") != "" {
			isCase = noCase == nil
		}
		if isCase {
			caseNames = append(caseNames, name)
		} else {
			stageNames = append(stageNames, name)
		}
	}
	return caseNames, stageNames
}
