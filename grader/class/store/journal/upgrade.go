package journal

import (
	"encoding/json"
	"maps"
	"slices"
)

// isFirstReleaseRecord reports whether a line has the format of the first release, which had no
// checksums. Every later record has weights or a track, so it cannot be passed off as an old record by
// removing its checksum.
func isFirstReleaseRecord(line []byte) bool {
	var fields struct {
		Key    Key `json:"key"`
		Result struct {
			Track *string `json:"track"`
		} `json:"result"`
		Checksum *string `json:"seal"`
	}
	return json.Unmarshal(line, &fields) == nil && fields.Key.IsFromFirstRelease() && fields.Result.Track == nil && fields.Checksum == nil
}

// IsFromFirstRelease reports whether the key was made by the first release. Such a key has an empty Weights
// field, because its Suite digest covers the weights.
func (k Key) IsFromFirstRelease() bool { return k.Grader != "" && k.Weights == "" }

// Cases identifies a suite both as the first release did, with one digest of its cases and weights, and as a [Key] does.
type Cases struct{ FirstRelease, Suite, Weights string }

// Recognize converts the first release's keys for the given suite to today's form. It changes only the indexes, until
// [Journal.Upgrade] is called. A digest cannot be taken apart, so the keys for any other suite stay as they are.
func (j *Journal) Recognize(cases Cases) {
	for id, at := range j.ByID {
		if !at.Key.IsFromFirstRelease() || at.Key.Suite != cases.FirstRelease {
			continue
		}
		at.Key.Suite = cases.Suite
		at.Key.Weights = cases.Weights
		at.isOldFormat = true
		j.index(id, at)
	}
}

// Upgrade appends a copy of each submission's latest record if that is in an old format. The copy has today's key, and
// a checksum, so that later edits are detected.
func (j *Journal) Upgrade() error {
	for _, id := range slices.Sorted(maps.Keys(j.ByID)) {
		if !j.ByID[id].isOldFormat {
			continue
		}
		key, stored, err := j.Read(j.ByID[id])
		if err != nil {
			return err
		}
		if err := j.Add(id, key, stored); err != nil {
			return err
		}
	}
	return nil
}
