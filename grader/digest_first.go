package grader

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
)

// FirstReleaseDigest returns a hash of the suite's cases and weights, computed as the first release (commit
// 3f9fb77) did. That release stored the hash with each result, so callers can check whether an old result
// was graded on this suite.
func (s *Suite) FirstReleaseDigest() string {
	hash := sha256.New()
	for _, stage := range s.stages {
		fmt.Fprintf(hash, "stage %q %q %d\n", stage.id, stage.title, stage.max)
	}
	for _, one := range s.cases {
		fmt.Fprintf(hash, "case %q %q %t %d %q %q\n", one.Name, one.Stage, one.Hidden, one.Max, one.Input, one.Expected)
	}
	return hex.EncodeToString(hash.Sum(nil))
}

// HasStages reports whether the suite has exactly these stages, each worth the same points.
func (s *Suite) HasStages(stages []StageResult) bool {
	if len(stages) != len(s.stages) {
		return false
	}
	for i, stage := range s.stages {
		if stages[i].ID != stage.id || stages[i].MaxScore != stage.max {
			return false
		}
	}
	return true
}
