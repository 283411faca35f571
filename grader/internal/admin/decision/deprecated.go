package decision

// A FilledSheet is what release 1.6.0 stored of a file that "grades fill" had written. It is only read, to upgrade a folder.
type FilledSheet struct {
	Path    string `json:"path"`
	Digest  string `json:"digest"`
	Command string `json:"command"`
	// Scores holds the final score of each student of the sheet at that time, or "" for none.
	Scores map[string]string `json:"scores,omitempty"`
	// PointsSet says, for the submissions that share a row, whether their points were set.
	PointsSet map[string]bool `json:"points_set,omitempty"`
	Others    []string        `json:"others,omitempty"`
}

// Deprecated: Use WithKnownStatus.
func (f Facts) Learn(status Status) Facts { return f.WithKnownStatus(status) }
