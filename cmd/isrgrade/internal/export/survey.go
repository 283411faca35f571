package export

import (
	"bytes"
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/outfile"
)

// survey returns the state of each wanted file, and of each file that an earlier export of this kind may have written.
// It also returns the names of the destination's other files.
func (d Destination) survey(wanted []File) (states []fileState, others []string) {
	isWanted := map[string]bool{RecordName: true}
	isOwner := map[Kind]bool{d.Kind: true, starterOwner: d.Kind == "student"}
	for _, file := range wanted {
		state := d.stateOf(file.Name, cmp.Or(file.owner, d.record.Files[file.Name].Owner, d.Kind))
		state.wanted = digest(file.Data)
		states = append(states, state)
		isWanted[file.Name] = true
		isOwner[settingsOwner] = isOwner[settingsOwner] || file.owner == settingsOwner
	}
	if d.files == nil {
		return states, nil
	}
	exists, starters := d.Exists(), []string{d.NamedStarter()}
	if d.OmitsStarters() {
		starters = append(starters, d.StarterNames...)
	}
	// The walk follows no link, so a forged record cannot reach outside the destination.
	_ = fs.WalkDir(d.files, ".", func(name string, entry fs.DirEntry, err error) error {
		last, isRecorded := d.record.Files[name]
		switch {
		case err != nil || entry.IsDir() && (entry.Name() == ".git" || name == outfile.Scratch):
			return fs.SkipDir
		case entry.IsDir() || isWanted[name]:
		case slices.Contains(starters, name):
			states = append(states, d.stateOf(name, starterOwner))
		case isOwner[last.Owner], !isRecorded && exists && isCaseOrDialect(name, entry):
			states = append(states, d.stateOf(name, last.Owner))
		case !strings.HasSuffix(name, StarterSuffix):
			others = append(others, name)
		}
		return nil
	})
	return states, others
}

func isCaseOrDialect(name string, entry fs.DirEntry) bool {
	return CaseFolder(name) != "" && cases.IsCaseFile(name, entry) || path.Base(name) == exportedDialect
}

func (d Destination) stateOf(name string, owner Kind) fileState {
	state := fileState{name: name, owner: owner, last: d.record.Files[name].SHA256}
	if data, exists := d.read(name); exists {
		state.found = digest(data)
	}
	return state
}

// starterInReadme matches a step such as "**Write** your program in `leader.c`".
var starterInReadme = regexp.MustCompile("\\*\\*Write\\*\\* your program in `([^`]+)`")

// NamedStarter returns the starter that the README of a students' folder names, or "". An export without a record has no
// other trace of its --language.
func (d Destination) NamedStarter() string {
	readme, _ := d.read("README.md")
	if match := starterInReadme.FindSubmatch(readme); match != nil && d.Kind == "student" {
		return string(match[1])
	}
	return ""
}

// SettingsName returns the path of the settings file inside the export.
func (d Destination) SettingsName() string {
	name := map[Kind]string{GradescopeKind: exportedConfig, "classroom50": "autograder/" + exportedConfig}[d.Kind]
	return cmp.Or(name, config.PublicName)
}

// Settings returns the settings with which the destination grades, or nil if they are not known. If its settings file
// is lost, they have only the track and the edition.
func (d Destination) Settings() *config.Config {
	text, exists := d.read(d.SettingsName())
	if settings := config.LoadExported(text); exists && settings != nil {
		return settings
	}
	if recorded := d.record.Cases; recorded.Edition != 0 {
		return config.OfEdition(recorded.Track, recorded.Edition)
	}
	return nil
}

// HasWorkflow reports whether the destination has a workflow of "export github", which uses the same settings file.
func (d Destination) HasWorkflow() bool {
	_, exists := d.read(Kind("github").signature())
	return exists && d.Kind.sharesFolder()
}

// LastSettings returns the settings of the earlier export that do not have their default values. It reports false if the
// export's settings file cannot tell, because it is missing, damaged or known to be edited.
func (d Destination) LastSettings() ([]config.Key, bool) {
	if d.Kind == "github" && d.LastFlags() != nil {
		return nil, false // The isrgrade.yaml beside a workflow need not be from the same export.
	}
	name := d.SettingsName()
	text, exists := d.read(name)
	if last, isRecorded := d.record.Files[name]; !exists || isRecorded && last.SHA256 != digest(text) {
		return nil, false
	}
	keys, err := config.NonDefaultKeys(text)
	if d.mentionsHiddenCases() {
		keys = append(keys, config.Key{Name: "suites.hidden"})
	}
	return keys, err == nil
}

// mentionsHiddenCases reports whether this is a students' folder of an assignment with hidden cases. Only its README
// tells of them.
func (d Destination) mentionsHiddenCases() bool {
	readme, _ := d.read("README.md")
	return d.Kind == "student" && bytes.Contains(readme, []byte("\n| hidden cases |"))
}

// ChangesBy returns the settings of the earlier export, which the caller has from [Destination.Settings], that an
// update with cfg would change.
func (d Destination) ChangesBy(cfg, exported config.Config) []config.Key {
	trait := config.Public
	if d.Kind == GradescopeKind {
		trait = config.Exported
	}
	keys := cfg.DifferentFromExport(exported, trait)
	if d.mentionsHiddenCases() && !cfg.HasHidden() { // A new mention of hidden cases changes no student's points.
		keys = append(keys, config.Key{Name: "suites.hidden"})
	}
	return keys
}
