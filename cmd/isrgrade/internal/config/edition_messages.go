package config

import (
	"fmt"
	"path/filepath"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/textfmt"
)

// This file tells an instructor which edition applies, and where two places disagree about it.

// NewAssignmentAdvice returns a note if the settings have old cases only because they name no edition. It is for the
// moment at which an assignment begins, since a running one must keep its cases.
func (c *Config) NewAssignmentAdvice() []string {
	if c.Origin(editionKey) != FromFile || c.Suites.Edition != nil || !c.usesBuiltInCases() || c.HasNewestCases() {
		return nil
	}
	const text = "these settings have edition 1 of the cases; for fairer grades, " +
		"a new assignment should use edition %d (the key %s)"
	return []string{fmt.Sprintf(text, cases.NewestEdition, editionKey)}
}

// EditionNotes returns what batch says about an edition that no settings file has named.
func (c *Config) EditionNotes() []string {
	switch origin := c.Origin(editionKey); {
	case !c.usesBuiltInCases():
		return nil
	case origin == FromDefault:
		const text = "without a settings file, batch takes edition %d of the cases; if your students have another, " +
			"grade into a new output folder, and give --config with the isrgrade.yaml of their folder, " +
			"or with a file that has \"suites: {edition: N}\""
		return []string{fmt.Sprintf(text, c.Edition())}
	case origin == FromStoredCases && c.base != FromFile && !c.HasNewestCases():
		const text = "the output folder keeps its cases of edition %d; " +
			"without a settings file, check and a new export use edition %d, and can show other points"
		return []string{fmt.Sprintf(text, c.Edition(), cases.NewestEdition)}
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
	if exported == nil || c.Suites.Edition != nil || !c.HasOtherEditionThan(exported) {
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

func (c *Config) fileName() string { return textfmt.Visible(filepath.Base(c.file.Name)) }

func (c *Config) describeEdition() string {
	if c.Suites.Edition == nil {
		return fmt.Sprintf("%s lacks the key %s, which means edition 1", c.fileName(), editionKey)
	}
	return fmt.Sprintf("%s has edition %d", c.fileName(), c.Edition())
}

// howToSetEdition returns the edit that gives the settings file an edition. YAML forbids a second key "suites".
func (c *Config) howToSetEdition(edition int) string {
	switch {
	case c.Suites.Edition != nil:
		return fmt.Sprintf(`write "edition: %d" instead in %s`, edition, c.fileName())
	case c.hasTable("suites"):
		return fmt.Sprintf(`add "edition: %d" under "suites:" in %s`, edition, c.fileName())
	}
	return fmt.Sprintf(`add the line "suites: {edition: %d}" to %s`, edition, c.fileName())
}

func (c *Config) hasTable(key string) bool {
	for _, entry := range c.file.Root().Entries() {
		if entry.Key == key {
			return true
		}
	}
	return false
}
