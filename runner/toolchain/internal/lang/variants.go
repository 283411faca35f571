package lang

import "slices"

// A Variant is another way to build a language. It is tried after the usual build of a program has failed a visible
// case, and is kept if it gets more points.
type Variant struct {
	Name  string
	Note  string                    // tells the student that the variant got more points; may be ""
	Adapt func(l Language) Language // changes the language's row
	// MayDiffer, if not nil, reports whether the variant differs from the build l, which had the flags in standard.
	MayDiffer func(l Language, standard string) bool
	// IsAddition is set if the variant only adds to the usual build something that a program may need to start.
	IsAddition bool
	// SharesBuild is set if the variant only starts the same build without options of ours.
	SharesBuild bool
	// IsNeeded is set if the variant accepts more programs than the usual tools, and so is also tried on one that they
	// reject. It reports whether their error message is due to that, for the program in folder. The variant's tools
	// must then be installed.
	IsNeeded func(output, folder string) bool

	// ReplacesTools is set if the variant is also tried when the usual tools are missing or broken, or reject a
	// program. The remaining fields are for such a variant.
	ReplacesTools bool
	// ChoosesSources is set if the tool reads the project itself. It is then not tried with other sources, and its
	// errors replace those of the usual tools if they contain SourceError.
	ChoosesSources bool
	SourceError    string
	// RejectionRemark is shown if the tool rejects a program, and the usual tools are missing.
	RejectionRemark string
}

// WithVariant returns the language as the named variant builds it, and that variant. Only the later variants remain in
// its list. If there is no such variant, it returns l and the zero Variant.
func (l Language) WithVariant(name string) (Language, Variant) {
	at := slices.IndexFunc(l.Variants, func(v Variant) bool { return v.Name == name })
	if at < 0 {
		return l, Variant{}
	}
	variant := l.Variants[at]
	l.Variants = l.Variants[at+1:]
	return variant.Adapt(l), variant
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

// otherToolNote returns the [Variant.Note] for a variant that replaces the usual tools.
func otherToolNote(name string) string {
	return "The program was built with " + name + ", because it gets fewer points with the usual tools."
}
