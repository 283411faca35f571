package dialect

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/inputfile"
	"isrgrade/reference"
)

const maxFileSize = 64 << 10

// IsName reports whether a value of --dialect names a built-in dialect rather than a file.
func IsName(value string) bool { return value == "" || value == reference.Handout || value == Course }

// Open returns a copy of track that reads and writes traces in another dialect (format) than that of
// the exercise's handout. The value comes from the --dialect flag, and is either the name of a built-in
// dialect or the path of a dialect file. Callers should report any error as a usage error.
func Open(track cases.Track, value string) (cases.Track, error) {
	if value == "" || value == reference.Handout {
		return track, nil
	}
	if track.Dialects == nil {
		return track, fmt.Errorf("the track %s has no dialect %q, only the handout's; omit the dialect", track.ID, value)
	}
	if !IsName(value) {
		text, err := readFile(value)
		if err != nil {
			return track, err
		}
		return Parse(track, value, text)
	}
	text, err := fs.ReadFile(track.Dialects, value+".yaml")
	if err != nil {
		return track, fmt.Errorf("read the built-in dialect: %w", err)
	}
	if track, err = Parse(track, value, text); err == nil {
		// Parse treats the text as a user's file; mark the dialect as built in.
		d := Of(track.Model)
		d.name, d.file = value, ""
	}
	return track, err
}

func readFile(name string) ([]byte, error) {
	text, err := inputfile.Read(name, maxFileSize)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("there is no dialect or file called %q; give %s, %s, or the path of a dialect file", name, reference.Handout, Course)
	}
	if err != nil {
		return nil, fmt.Errorf("read the dialect: %w", err)
	}
	return text, nil
}

// Of returns the dialect that a model uses, or nil if the model uses the handout's format.
func Of(model *reference.Model) *Dialect {
	d, _ := model.Dialect.(*Dialect)
	return d
}

// apply returns a copy of track that uses the dialect. The argument allowed lists the ids of mistakes
// that the dialect accepts as correct behaviour, and apply removes those from the catalogue.
func (d *Dialect) apply(track cases.Track, open *cases.OpenPoints, allowed []string) cases.Track {
	model := track.Allowing(allowed)
	model.Dialect = d
	for i := range model.Catalogue {
		d.translateMetadata(&model.Catalogue[i])
	}
	model.EffectOnly = slices.Clone(model.EffectOnly)
	for i := range model.EffectOnly {
		d.translateMetadata(&model.EffectOnly[i])
	}
	// track.Allowing moved the allowed mistakes from the catalogue to the end of model.Nameless, the list of mutations
	// that are never reported. Record each of them in open.Choices, the alternative rules that a correct program may
	// follow in this dialect.
	numEntries := len(model.Catalogue) + len(model.Nameless)
	for entry := numEntries - len(allowed); entry < numEntries; entry++ {
		open.Choices = append(open.Choices, reference.Mutation{Entry: entry})
	}
	track.Model, track.Open, track.Stages = model, open, slices.Clone(track.Stages)
	for i := range track.Stages {
		stage := &track.Stages[i]
		stage.Title, stage.Rule = d.Prose(stage.Title), d.Prose(stage.Rule)
		// LeftOut lists the mistakes that a program makes before it implements the stage.
		stage.LeftOut = slices.DeleteFunc(slices.Clone(stage.LeftOut), func(id string) bool { return slices.Contains(allowed, id) })
	}
	return track
}

// translateMetadata translates the texts of a mistake in place.
func (d *Dialect) translateMetadata(m *reference.Metadata) {
	texts := []*string{&m.Title, &m.Does, &m.Tempting, &m.LessonSays, &m.Shows, &m.Hint}
	// VariantDoes describes the variants of the mistake. Copy it first, because the untranslated model
	// shares the slice.
	m.VariantDoes = slices.Clone(m.VariantDoes)
	for i := range m.VariantDoes {
		texts = append(texts, &m.VariantDoes[i])
	}
	for _, text := range texts {
		*text = d.Prose(*text)
	}
}

// Recognize returns the name of the built-in dialect in which a trace is written, given the start of
// its text. It judges by the first command that it recognizes. If there is none, it assumes the
// handout's format.
func Recognize(track cases.Track, start []byte) string {
	course, err := Open(track, Course)
	if err != nil {
		return reference.Handout
	}
	for line := range strings.Lines(strings.ToUpper(string(inputfile.Decode(start)))) {
		line, _, _ = strings.Cut(line, "#")
		line = strings.Join(strings.Fields(line), " ")
		for _, command := range Of(course.Model).Commands {
			// Recognize a command by the fixed text that precedes its first value.
			handoutPrefix, coursePrefix := strings.ToUpper(command.handout.Literals[0]), strings.ToUpper(command.Literals[0])
			switch {
			case strings.HasPrefix(line, handoutPrefix):
				return reference.Handout
			case strings.HasPrefix(line, coursePrefix) && !strings.Contains(line, handoutPrefix):
				return Course
			}
		}
	}
	return reference.Handout
}
