package decision

// A FilledSheet is what release 1.6.0 stored of a file that "grades fill" had written. It is only read, to upgrade a folder.
type FilledSheet struct {
	Path    string `json:"path"`
	Digest  string `json:"digest"`
	Command string `json:"command"`
	// Scores holds, by student id, the final score when the file was written, or "" if the student had none.
	Scores map[string]string `json:"scores,omitempty"`
	// PointsSet covers the students who had several submissions for their one row of the sheet. It says, by submission id,
	// whether the instructor had set that submission's points.
	PointsSet map[string]bool `json:"points_set,omitempty"`
	Others    []string        `json:"others,omitempty"`
}
