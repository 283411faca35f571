package play

import (
	"slices"
	"strings"

	"isrgrade/cases"
)

// About describes a track to the page.
type About struct {
	ID        string           `json:"id"`
	Title     string           `json:"title"`
	Mistakes  []Listed         `json:"mistakes"`
	Scenes    []Opening        `json:"scenes"` // the example traces
	Shortcuts []cases.Shortcut `json:"shortcuts"`
}

// Listed is an entry in the page's list of mistakes.
type Listed struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Topic string `json:"topic"`
	// Excludes has the ids of the mistakes that a program cannot make together with this one, and its own.
	Excludes []string `json:"excludes"`
}

// Opening is an example trace that the user can load into the playground, with its description.
type Opening struct {
	Name  string   `json:"name"` // that of its case
	Title string   `json:"title"`
	Words []string `json:"words"` // the paragraphs of the description
	Trace string   `json:"trace"`
	// Step is the number of commands that the page plays when it loads the example. For a scene it is 0, or 1 if
	// none of the playground's buttons is valid before the first command.
	Step int `json:"step"`
}

func describeTrack(track *cases.Track) (About, error) {
	about := About{ID: track.ID, Title: track.Title, Mistakes: listMistakes(track), Shortcuts: []cases.Shortcut{}}
	for _, mistake := range track.Classic() {
		shortcut := cases.Shortcut{Group: "The classic mistakes", Label: mistake.CommonName, Mistake: mistake.ID}
		about.Shortcuts = append(about.Shortcuts, shortcut)
	}
	about.Shortcuts = append(about.Shortcuts, track.Shortcuts...)
	builtIn, err := track.BuiltIn()
	if err != nil {
		return About{}, err
	}
	for _, name := range track.Scenes {
		if at := slices.IndexFunc(builtIn, func(c cases.Case) bool { return c.Name == name }); at >= 0 {
			about.Scenes = append(about.Scenes, newScene(track, builtIn[at]))
		}
	}
	return about, nil
}

func listMistakes(track *cases.Track) []Listed {
	var all []Listed
	var entries []int
	for _, mistake := range track.Names() {
		all = append(all, Listed{ID: mistake.ID, Title: mistake.Title, Topic: mistake.Topic})
		entries = append(entries, track.EntryOf(mistake.ID))
	}
	for i := range all {
		for k, other := range all {
			if !track.Compatible(entries[i], entries[k]) {
				all[i].Excludes = append(all[i].Excludes, other.ID)
			}
		}
	}
	return all
}

// newScene converts a built-in case to an example for the page. It removes the expected replies,
// because the playground computes them when it plays the trace.
func newScene(track *cases.Track, c cases.Case) Opening {
	stripped := *c.Trace
	stripped.Intro, stripped.Trailing = nil, nil
	stripped.Steps = slices.Clone(c.Trace.Steps)
	for i := range stripped.Steps {
		stripped.Steps[i].Replies = nil
	}
	scene := Opening{Name: c.Name, Title: c.Trace.Title(), Words: paragraphs(c.Trace.Intro), Trace: stripped.String()}
	groups := Buttons(track, strings.Join(c.Trace.Header(), "\n"), c.Trace.Steps[0].Command.Time, "1")
	if !slices.ContainsFunc(groups, func(group Group) bool { return len(group.Buttons) > 0 }) {
		scene.Step = 1
	}
	return scene
}
