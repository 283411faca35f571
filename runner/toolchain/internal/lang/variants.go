package lang

import "slices"

// WithVariant returns the language as the named variant builds it, and any note for the student. It returns l if
// there is no such variant.
func (l Language) WithVariant(name string) (_ Language, notes []string) {
	at := slices.IndexFunc(l.Variants, func(v Variant) bool { return v.Name == name })
	if at < 0 {
		return l, nil
	}
	if note := l.Variants[at].Note; note != "" {
		notes = []string{note}
	}
	l = l.Variants[at].Adapt(l)
	l.Variants = nil
	return l, notes
}

// NeededVariant returns the name of the variant that the program in folder needs according to an error message, or "".
func (l Language) NeededVariant(output, folder string) string {
	for _, v := range l.Variants {
		if v.IsNeeded != nil && v.IsNeeded(output, folder) {
			return v.Name
		}
	}
	return ""
}
