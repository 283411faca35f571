package grader

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
)

// CasesDigest returns the hex SHA-256 of everything that determines a program's runs: the dialect, the
// stages, and each case's name, stage, visibility, input and expected output.
func (s *Suite) CasesDigest() string {
	hash := sha256.New()
	if dialect := s.exercise.Dialect; dialect != nil {
		fmt.Fprintf(hash, "dialect %q %q\n", dialect.Name(), dialect.File())
	}
	for _, stage := range s.stages {
		fmt.Fprintf(hash, "stage %q %q\n", stage.id, stage.title)
	}
	for _, one := range s.cases {
		fmt.Fprintf(hash, "case %q %q %t %q %q\n", one.Name, one.Stage, one.Hidden, one.Input, one.Expected)
	}
	return hex.EncodeToString(hash.Sum(nil))
}

// WeightsDigest returns the hex SHA-256 of the points of the stages and cases.
func (s *Suite) WeightsDigest() string {
	hash := sha256.New()
	for _, stage := range s.stages {
		fmt.Fprintf(hash, "stage %q %d\n", stage.id, stage.max)
	}
	for _, one := range s.cases {
		fmt.Fprintf(hash, "case %q %d\n", one.Name, Points(one.Max))
	}
	return hex.EncodeToString(hash.Sum(nil))
}
