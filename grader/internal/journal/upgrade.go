package journal

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"isrgrade/grader"
)

// The only track of release 3f9fb77, and the only dialect of that release and of eb5b630.
const (
	firstTrack   = "isr"
	firstDialect = "handout"
)

// isFirstReleaseRecord reports whether a line has the format of release 3f9fb77, which had no
// checksums. Every later record has weights or a track, so removing its checksum does not make
// it pass for one.
func isFirstReleaseRecord(line []byte) bool {
	var one struct {
		Key    Key `json:"key"`
		Result struct {
			Track *string `json:"track"`
		} `json:"result"`
		Seal *string `json:"seal"`
	}
	return json.Unmarshal(line, &one) == nil && one.Key.OfFirstRelease() && one.Result.Track == nil && one.Seal == nil
}

// OfFirstRelease reports whether release 3f9fb77 made the key. Its Suite includes the weights.
func (k Key) OfFirstRelease() bool { return k.Grader != "" && k.Weights == "" }

// withLaterKeys fills in the fields that results of earlier releases lack.
func withLaterKeys(key Key, result grader.Result) grader.Result {
	if key.OfFirstRelease() {
		result.Track = cmp.Or(result.Track, firstTrack)
	}
	if key.Grader != "" {
		result.Dialect = cmp.Or(result.Dialect, firstDialect)
	}
	return result
}

// AddChecksums appends a copy with a checksum of each current record that has none, so that
// later edits are detected.
func (j *Journal) AddChecksums() error {
	for _, id := range slices.Sorted(maps.Keys(j.ByID)) {
		if !j.ByID[id].noChecksum {
			continue
		}
		key, result, err := j.At(j.ByID[id])
		if err != nil {
			return err
		}
		if err := j.Add(id, key, result); err != nil {
			return err
		}
	}
	return nil
}
