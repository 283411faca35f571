package config

import (
	"fmt"
	"path/filepath"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// This file tells an instructor which edition applies, and where two places disagree about it.

// NewAssignmentAdvice returns a note if the settings have old cases only because they name no edition. It is for the
// moment at which an assignment begins, since a running one must keep its cases.
func (c *Config) NewAssignmentAdvice() []string {
	if c.Origin(editionKey) != FromFile || c.namesEdition() || !c.usesBuiltInCases() || c.HasNewestCases() {
		return nil
	}
	const text = "these settings have edition 1 of the cases; for fairer grades, " +
		"a new assignment should use edition %d (the key %s)"
	return []string{fmt.Sprintf(text, cases.NewestEdition, editionKey)}
}

// EditionNotes returns what batch says about an edition that no settings file has named.
func (c *Config) EditionNotes() []string {
	hasChoiceOfFile := c.asWritten != nil && c.asWritten.Suites.Edition != nil
	if c.usesBuiltInCases() && c.Origin(editionKey) == FromStoredCases && !hasChoiceOfFile && !c.HasNewestCases() {
		const text = "the output folder keeps its cases of edition %d; " +
			"without the key %s, check and a new export use edition %d, and can show other points"
		return []string{fmt.Sprintf(text, c.Edition(), editionKey, cases.NewestEdition)}
	}
	return c.NewAssignmentAdvice()
}

// DisagreementWith returns a warning if a settings file has another edition than the output folder whose cases c has
// kept, and otherwise "".
func (c *Config) DisagreementWith(file *Config) string {
	if !c.HasOtherEditionThan(file) {
		return ""
	}
	const text = "%s, but this output folder keeps its cases of edition %d, so students may see other points " +
		"than they get; to make them agree, %s, and update your exports; to grade with edition %d instead, " +
		"run batch with a new output folder, and merge this one into it"
	return fmt.Sprintf(text, file.describeEdition(), c.Edition(), file.howToSetEdition(c.Edition()), file.Edition())
}

// CheckUpdate returns an error if an update would change the edition of an export only because the settings file lacks
// the key. The argument place names the export.
func (c *Config) CheckUpdate(exported *Config, place string) error {
	if exported == nil || c.namesEdition() || !c.HasOtherEditionThan(exported) {
		return nil
	}
	const text = "%s, but %s has edition %d, so this update would change the students' points; " +
		"to keep their cases, %s"
	return usage.Errorf(text, c.describeEdition(), place, exported.Edition(), c.howToSetEdition(exported.Edition()))
}

// ChangeOfEdition returns a note if the settings give an export other cases than it had.
func (c *Config) ChangeOfEdition(exported *Config) []string {
	if exported == nil || !c.HasOtherEditionThan(exported) {
		return nil
	}
	const text = "the cases change from edition %d to edition %d, so students will see other points; " +
		"a class that is already graded keeps its own edition, unless you grade it into a new output folder"
	return []string{fmt.Sprintf(text, exported.Edition(), c.Edition())}
}

// CheckEditionOfExport returns an error if only the earlier export has chosen its old cases. A first run of batch does
// not know that export, and so would grade with other cases than the students have. The argument place names it.
func (c *Config) CheckEditionOfExport(place string) error {
	if c.Origin(editionKey) != FromExport || !c.usesBuiltInCases() || c.HasNewestCases() {
		return nil
	}
	const text = "%s has the cases of edition %d, but batch grades a new output folder with edition %d, " +
		"so students would see other points than they get; to make them agree, %s"
	return usage.Errorf(text, place, c.Edition(), cases.NewestEdition, c.howToSetEdition(c.Edition()))
}

// CheckEditionIsChosen returns an error if the settings leave the edition open. It is for an export, named by place,
// that students already use with an edition that it does not record.
func (c *Config) CheckEditionIsChosen(place string) error {
	if !c.IsEditionOpen() {
		return nil
	}
	const text = "%s has a workflow that does not say which edition of the cases it uses; releases up to 1.16.0 used " +
		"edition 1, 1.17.0 edition 2, and later ones edition 3; name it, so that students keep their points: " +
		"for edition 3, %s"
	return usage.Errorf(text, place, c.howToSetEdition(3))
}

func (c *Config) fileName() string { return textfmt.Visible(filepath.Base(c.file.Name)) }

func (c *Config) describeEdition() string {
	if !c.namesEdition() {
		return fmt.Sprintf("%s lacks the key %s, and so has edition 1", c.fileName(), editionKey)
	}
	return fmt.Sprintf("%s has edition %d", c.fileName(), c.Edition())
}

// howToSetEdition returns the edit that gives the settings file an edition. YAML forbids a second key "suites".
func (c *Config) howToSetEdition(edition int) string {
	switch {
	case c.file.Name == "":
		return fmt.Sprintf(`write a %s with the line "suites: {edition: %d}"`, FileName, edition)
	case c.namesEdition():
		return fmt.Sprintf(`write "edition: %d" instead in %s`, edition, c.fileName())
	case c.file.Root().Get("suites").Line != 0:
		return fmt.Sprintf(`add "edition: %d" under "suites:" in %s`, edition, c.fileName())
	}
	return fmt.Sprintf(`add the line "suites: {edition: %d}" to %s`, edition, c.fileName())
}

// IsEditionOpen reports whether neither a key nor an output folder has chosen the edition of the built-in cases.
func (c *Config) IsEditionOpen() bool {
	origin := c.Origin(editionKey)
	return c.usesBuiltInCases() && (origin == FromDefault || origin == FromFile && !c.namesEdition())
}

// CheckHandedIn returns an error if most submissions have the isrgrade.yaml of one other edition, so that their authors
// have seen other points than they would get. The argument has an element for each submission, which may be nil.
func (c *Config) CheckHandedIn(handedIn []*result.FolderSettings) error {
	for edition := cases.NewestEdition; edition >= 1; edition-- {
		want := OfEdition(c.Track, edition).publicDigests()[editionKey]
		count := len(lists.Filter(handedIn, func(f *result.FolderSettings) bool {
			return f != nil && f.Track == c.Track && f.Digests[editionKey] == want
		}))
		if 2*count > len(handedIn) && !c.hasCasesOf(edition) {
			const text = "the %s in %d of %s has edition %d of the cases, but batch would grade with edition %d; " +
				"to give the points that the students saw, %s"
			all := textfmt.Plural(len(handedIn), "submission", "submissions")
			return usage.Errorf(text, PublicName, count, all, edition, c.Edition(), c.howToSetEdition(edition))
		}
	}
	return nil
}
