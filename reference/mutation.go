package reference

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Mutation identifies a mutation of the correct rules: one variant of one catalogue entry.
//
// Entry is an index into Model.Catalogue. A value of len(Catalogue) or more refers to
// Model.Nameless, the rule changes that are never reported as mistakes, and after those to Model.EffectOnly.
// Variant 0 is the main form of the mistake, Mistake.Apply. Higher variants select the elements of Mistake.Variants,
// and after those the elements of Mistake.Altered.
type Mutation struct{ Entry, Variant int }

// ParseMutations returns the mutations with these names. A name is either the id of a mistake, which means
// its variant 0, or an id followed by a slash and a variant's number, as in "no-timeout/1". The
// error is an UnknownMistakeError, an UnknownVariantError or a ConflictError.
func (m *Model) ParseMutations(ids ...string) ([]Mutation, error) {
	var mutations []Mutation
	for _, id := range ids {
		mutation, err := m.parseMutation(id)
		if err != nil {
			return nil, err
		}
		for _, other := range mutations {
			if !m.Compatible(other.Entry, mutation.Entry) {
				return nil, ConflictError{m.Metadata(other.Entry).ID, id, m.Metadata(mutation.Entry).Replaces}
			}
		}
		mutations = append(mutations, mutation)
	}
	return mutations, nil
}

func (m *Model) parseMutation(name string) (Mutation, error) {
	id, suffix, hasVariant := strings.Cut(name, "/")
	entry := m.EntryOf(id)
	if entry < 0 {
		return Mutation{}, UnknownMistakeError{id, m.nearestID(id)}
	}
	if !hasVariant {
		return Mutation{Entry: entry}, nil
	}
	numVariants := 1
	if entry < len(m.Catalogue) {
		numVariants = m.Variants[entry]
	}
	variant, err := strconv.Atoi(suffix)
	if err != nil || variant < 0 || variant >= numVariants {
		return Mutation{}, UnknownVariantError{id, suffix, numVariants}
	}
	return Mutation{Entry: entry, Variant: variant}, nil
}

// NameOf returns the name that ParseMutations accepts for a variant of a mistake: the id alone for variant 0, the main
// form, and otherwise the id and the number, as in "id/2".
func NameOf(id string, variant int) string {
	if variant == 0 {
		return id
	}
	return id + "/" + strconv.Itoa(variant)
}

// nearestID returns the id in the catalogue that a user who typed an unknown id probably meant, or "".
func (m *Model) nearestID(id string) string {
	var ids []string
	for _, mistake := range m.Names() {
		ids = append(ids, mistake.ID)
	}
	return cmp.Or(Nearest(id, ids), m.idOfCommonName(id))
}

// idOfCommonName returns the id of the mistake whose common name has more than half of the words of text, or "".
func (m *Model) idOfCommonName(text string) string {
	wordsOf := func(text string) []string {
		return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
	}
	words := wordsOf(text)
	// Of two alternatives, as in "strict or lenient", take the first.
	if at := slices.IndexFunc(words, func(word string) bool { return word == "or" || word == "vs" }); at > 0 {
		words = words[:at]
	}
	for _, mistake := range m.Classic() {
		known := wordsOf(mistake.CommonName)
		unknown := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return slices.Contains(known, word) })
		if 2*len(unknown) < len(words) {
			return mistake.ID
		}
	}
	return ""
}

// UnknownMistakeError is returned for an id that is not in the catalogue.
// Near is a similar id from the catalogue, or "".
type UnknownMistakeError struct{ ID, Near string }

func (e UnknownMistakeError) Error() string {
	near := ""
	if e.Near != "" {
		near = " (did you mean " + e.Near + "?)"
	}
	return fmt.Sprintf("no mistake is called %q%s", e.ID, near)
}

// UnknownVariantError is returned for a variant that the mistake does not have.
type UnknownVariantError struct {
	ID, Variant string // the mistake, and the variant that was asked for
	Variants    int    // the number of variants
}

func (e UnknownVariantError) Error() string {
	if e.Variants == 1 {
		return fmt.Sprintf("mistake %s has no variant %q; use %s without a number", e.ID, e.Variant, e.ID)
	}
	var known strings.Builder
	known.WriteString(e.ID)
	for variant := 1; variant < e.Variants; variant++ {
		known.WriteString(", " + NameOf(e.ID, variant))
	}
	return fmt.Sprintf("mistake %s has no variant %q; choose one of %s", e.ID, e.Variant, known.String())
}

// ConflictError is returned for two mistakes that replace the same rule.
type ConflictError struct{ First, Second, Rule string }

func (e ConflictError) Error() string {
	return fmt.Sprintf("mistakes %s and %s both replace the rule %s; a program can make only one of them", e.First, e.Second, e.Rule)
}
