package manifest

import (
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// Stated describes the settings of a run, and which of them the instructor gave explicitly. The reports use it to warn
// of settings that have changed by accident since the last run (see [DroppedSettings]). A setting is identified by its
// path in grading.yaml, such as "suites.hidden.seed".
type Stated struct {
	Values map[string]string // the settings of this run, as YAML; a setting without a value is absent
	// LastValues holds the settings of the last run, decoded from Manifest.Settings. [DroppedSettings] needs them for a
	// folder of release 1.3.0, which has no Manifest.Values.
	LastValues map[string]string
	Named      []string   // the settings, or groups of settings, that a flag or the configuration file sets explicitly
	File       ConfigFile // the last configuration file that was given
	// Moved lists the settings whose path has only followed a move or a copy of the assignment's folder.
	Moved []string
	// KeepsLastRun is set if the run applies its flags to the settings of the last one, whose Named then still hold.
	KeepsLastRun bool
	// OtherEdition is the text of a warning that File has another edition than the output folder, or "".
	OtherEdition string
}

// HiddenSeed is the path of the one setting whose value is secret.
const HiddenSeed = "suites.hidden.seed"

// TotalKey is the path of the setting for [Manifest.Total].
const TotalKey = "points"

// LateKey is the path of the setting for [Manifest.Late].
const LateKey = "late"

// StatesTotal reports whether the settings say how many points the assignment has, even if that is 100.
func (m Manifest) StatesTotal() bool { return m.Total != 0 || m.Values[TotalKey] != "" }

// HasSeed reports whether the run has a hidden seed, or has dropped one that may come back.
func (m Manifest) HasSeed() bool { return m.Values[HiddenSeed] != "" || m.Dropped[HiddenSeed] != "" }

// ChangesSeed reports whether this run and the last one both have a hidden seed, and the two differ.
func (s Stated) ChangesSeed() bool {
	before, now := s.LastValues[HiddenSeed], s.Values[HiddenSeed]
	return before != "" && now != "" && before != now
}

// ConfigFile identifies a configuration file, and the content that it had when a run last read it.
type ConfigFile struct {
	Path    string `json:"path"`              // an absolute path
	Digest  string `json:"digest"`            // the digest of the content that was read
	Changed bool   `json:"changed,omitempty"` // whether the file has been edited since it was last read
	IsGone  bool   `json:"gone,omitempty"`    // whether it has been deleted since
	// Settings is the digest of what the file sets, which a comment does not change.
	Settings string `json:"settings,omitempty"`
}

// HasSettingsOf reports whether the file sets the same as another, although its text may differ.
func (f ConfigFile) HasSettingsOf(other ConfigFile) bool {
	return f.Digest == other.Digest || f.Settings != "" && f.Settings == other.Settings
}

// DroppedSettings finds the settings that were probably changed by accident, and returns their earlier values by path.
// A setting counts as dropped if this run or an earlier one changed its value without setting it explicitly, for
// example because a key was deleted. It stays in the result until a run restores its value or sets it explicitly.
//
// A changed hidden seed is included even if the new seed is explicit. The usual cause is that grading.yaml was lost and
// "isrgrade init" wrote a new one, and the old seed is then stored nowhere else.
func DroppedSettings(last Manifest, stated Stated) map[string]string {
	dropped := map[string]string{}
	if last.Values != nil {
		stated.LastValues = last.Values
	}
	for path, value := range stated.LastValues {
		if stated.Values[path] != value && !slices.Contains(stated.Moved, path) {
			dropped[path] = value
		}
	}
	// The way back to the default output penalty, total or late rule is to delete its line from the file.
	if stated.File.Path == last.Config.Path && stated.File.Digest != last.Config.Digest {
		delete(dropped, result.OutputPenaltyKey)
		delete(dropped, TotalKey)
		maps.DeleteFunc(dropped, func(path, _ string) bool { return strings.HasPrefix(path, LateKey+".") })
	}
	// The first extra cases change the default weight of the instructor's cases. Without any, it has had no effect.
	was, now := stated.LastValues, stated.Values
	if was["suites.extra"] == "" && (now["suites.extra"] != "" || was["suites.cases"] == "") {
		delete(dropped, "weights.own")
	}
	// The flag --timeout changes both limits on time. An edit of limits.cpu ends that flag, and so changes both again.
	if was["limits.cpu"] != now["limits.cpu"] && slices.Contains(stated.Named, "limits.cpu") {
		delete(dropped, "limits.wall")
	}
	maps.Copy(dropped, last.Dropped)
	maps.DeleteFunc(dropped, func(path, value string) bool {
		return stated.Values == nil || stated.Values[path] == value ||
			slices.ContainsFunc(stated.Named, func(name string) bool { return strings.HasPrefix(path+".", name+".") })
	})
	// Going back to the old seed needs no warning.
	if stated.ChangesSeed() && stated.Values[HiddenSeed] != last.Dropped[HiddenSeed] {
		dropped[HiddenSeed] = stated.LastValues[HiddenSeed]
	}
	return dropped
}

// EditsWeights reports whether the instructor has edited a weight or the output penalty in the configuration file of
// the last run, and no setting is dropped. Another file does not count, because it may have been
// given by mistake.
func (m Manifest) EditsWeights(last Manifest) bool {
	if len(m.Dropped) > 0 || last.Config.Path != "" && last.Config.Path != m.Config.Path {
		return false
	}
	if m.Values[result.OutputPenaltyKey] != last.Values[result.OutputPenaltyKey] {
		return true
	}
	return slices.ContainsFunc(m.Named, func(path string) bool {
		return strings.HasPrefix(path, "weights.") && m.Values[path] != last.Values[path]
	})
}
