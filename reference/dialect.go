package reference

import "slices"

// Dialect is an alternative text format for a track's traces and replies. It translates single
// lines to and from the handout format, which is the default format that [Grammar] describes. A
// parameter or result named handout holds text in that default format.
type Dialect interface {
	// Name returns the dialect's name: "course" for the built-in dialect, or the name declared in a dialect file.
	Name() string
	// File returns the text of the dialect's file, or "" for a built-in dialect.
	File() string
	// WriteHeader translates the lines of a header into the dialect. It omits each optional line that is named in
	// absent and has its default value.
	WriteHeader(lines, absent []string) []string
	// WriteLine translates a command or a reply into the dialect. It returns any other line
	// unchanged.
	WriteLine(line string) string
	// ReadHeader translates a header line into the handout format. seen names the header lines that were already read,
	// which ReadHeader does not recognize a second time.
	ReadHeader(line string, seen []string) (handout string, ok bool)
	// DefaultHeader returns the named header line with its default value, if that line is optional.
	DefaultHeader(name string) (handout string, ok bool)
	// ReadCommand translates a command into the handout format.
	ReadCommand(line string) (handout string, ok bool)
	// ReadReply translates a line of output into the handout format.
	ReadReply(line string) (handout string, ok bool)
	// TrimOutput removes the parts of a program's output that are ignored in this dialect.
	TrimOutput(output []byte) []byte
	// Word returns the dialect's name of a command, a header line or a field of a reply.
	Word(handout string) string
	// Prose translates the commands and fields quoted in a sentence.
	Prose(text string) string
}

// Handout is the name of the default format, which [Grammar] describes.
const Handout = "handout"

// DialectName returns the name of the model's dialect.
func (m *Model) DialectName() string {
	if m.Dialect == nil {
		return Handout
	}
	return m.Dialect.Name()
}

// Word returns the name of a command, a header line or a field in the model's dialect.
func (m *Model) Word(handout string) string {
	if m.Dialect == nil {
		return handout
	}
	return m.Dialect.Word(handout)
}

// InDialect returns a command or a reply in the model's dialect.
func (m *Model) InDialect(handout string) string {
	if m.Dialect == nil {
		return handout
	}
	return m.Dialect.WriteLine(handout)
}

// ReadReply translates a line of output to the handout's form. ok is false if the model
// has a dialect and the line is not a valid reply in it.
func (m *Model) ReadReply(line string) (handout string, ok bool) {
	if m.Dialect == nil {
		return line, true
	}
	return m.Dialect.ReadReply(line)
}

// Allowing returns a copy of the model that treats the mistakes with these ids as correct behaviour.
// In the copy, they move from Model.Catalogue to the end of Model.Nameless, the list of rule changes
// that are never reported. They are marked there as equivalent rewrites (the field IsRewrite), which
// are other correct ways to write a rule.
func (m *Model) Allowing(ids []string) *Model {
	allowing := *m
	allowing.Catalogue, allowing.Nameless, allowing.Variants, allowing.Altered = nil, nil, nil, nil
	// Variants and Altered hold counts of variants. Both have one element for each entry of Catalogue and of Nameless,
	// so this loop visits all entries.
	var kept, allowed []int
	for entry := range m.Variants {
		if entry < len(m.Catalogue) && slices.Contains(ids, m.Catalogue[entry].ID) {
			allowed = append(allowed, entry)
		} else {
			kept = append(kept, entry)
		}
	}
	// original[i] is the index in m of the rule change that gets index i in the returned copy.
	original := append(kept, allowed...)
	for _, entry := range original {
		metadata := *m.Metadata(entry)
		if slices.Contains(allowed, entry) {
			metadata = Metadata{ID: metadata.ID, Replaces: metadata.Replaces, Wraps: metadata.Wraps, Nameless: true, IsRewrite: true}
		}
		if metadata.Nameless {
			allowing.Nameless = append(allowing.Nameless, metadata)
		} else {
			allowing.Catalogue = append(allowing.Catalogue, metadata)
		}
		allowing.Variants = append(allowing.Variants, m.Variants[entry])
		allowing.Altered = append(allowing.Altered, m.Altered[entry])
	}
	renumbered := func(mutations []Mutation) []Mutation {
		mutations = slices.Clone(mutations)
		for i := range mutations {
			if entry := mutations[i].Entry; entry < len(original) { // those of EffectOnly keep their numbers
				mutations[i].Entry = original[entry]
			}
		}
		return mutations
	}
	// The copy numbers its entries differently from m. The functions that take mutations (NewSimulator creates a
	// simulator, and Remake changes an existing one) must therefore translate the numbers back before they call m.
	allowing.NewSimulator = func(mutations ...Mutation) Simulator { return m.NewSimulator(renumbered(mutations)...) }
	allowing.Remake = func(sim Simulator, mutations ...Mutation) { m.Remake(sim, renumbered(mutations)...) }
	return &allowing
}
