package config

import (
	"path"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/reference"
)

// ChooseCases returns the named cases. A name is "3-shrink/exactly-lag-max" or just the
// part after the slash.
func ChooseCases(track *cases.Track, found []cases.Case, names []string) ([]cases.Case, error) {
	var chosen []cases.Case
	for _, name := range names {
		i := slices.IndexFunc(found, func(one cases.Case) bool { return one.Name == name || path.Base(one.Name) == name })
		if i < 0 {
			return nil, usage.Errorf("no case is called %q%s; `isrgrade cases` lists all", name, nearestCase(track, found, name))
		}
		chosen = append(chosen, found[i])
	}
	return chosen, nil
}

// nearestCase returns a suggestion to append to the error for an unknown case name. It prefers a stage
// of that name, then a case that shares a word with the name, then the case with the closest spelling.
func nearestCase(track *cases.Track, found []cases.Case, name string) string {
	if _, err := ChooseStages(track, []string{name}); err == nil {
		return " (it is a stage: isrgrade check --stage " + name + ")"
	}
	for word := range strings.FieldsFuncSeq(path.Base(name), func(r rune) bool { return r == '-' || r == '_' }) {
		for _, one := range found {
			if len(word) > 2 && strings.Contains(one.Name, word) {
				return usage.DidYouMean(one.Name)
			}
		}
	}
	var names []string
	for _, one := range found {
		names = append(names, one.Name)
	}
	return usage.DidYouMean(reference.Nearest(name, names))
}

// ChooseStages returns the ids of the named stages. A name is "3-shrink", "3" or "shrink".
func ChooseStages(track *cases.Track, names []string) ([]string, error) {
	var chosen, all []string
	for _, name := range names {
		all = nil
		found := ""
		for _, stage := range track.Stages {
			all = append(all, stage.ID)
			number, word, _ := strings.Cut(stage.ID, "-")
			if name == stage.ID || name == number || name == word {
				found = stage.ID
			}
		}
		if found == "" {
			return nil, usage.Errorf("no stage is called %q%s; there are %s", name, usage.DidYouMean(reference.Nearest(name, all)), strings.Join(all, ", "))
		}
		chosen = append(chosen, found)
	}
	return chosen, nil
}

// CaseNames returns the set of the names of all cases in parts, the groups of cases that make up a suite.
func CaseNames(parts []grader.Part) map[string]bool {
	names := map[string]bool{}
	for _, part := range parts {
		for _, one := range part.Cases {
			names[one.Name] = true
		}
	}
	return names
}

// Narrow returns a suite with only the named cases and stages. The argument parts must be the groups of
// cases that suite was built from. If no names are given, Narrow returns the whole suite.
func Narrow(suite *grader.Suite, track *cases.Track, parts []grader.Part, caseNames, stageNames []string) (*grader.Suite, error) {
	var all []cases.Case
	for _, part := range parts {
		all = append(all, part.Cases...)
	}
	chosen, err := ChooseCases(track, all, caseNames)
	if err != nil {
		return suite, err
	}
	stages, err := ChooseStages(track, stageNames)
	if err != nil || len(chosen)+len(stages) == 0 {
		return suite, err
	}
	return suite.Only(func(one cases.Case) bool {
		added := one.Stage == RandomPart || one.Stage == ExamPart // --random and --exam add to the chosen stages
		return slices.Contains(stages, one.Stage) || added && len(stages) > 0 ||
			slices.ContainsFunc(chosen, func(c cases.Case) bool { return c.Name == one.Name })
	}), nil
}
