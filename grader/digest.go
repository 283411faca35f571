package grader

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// CasesDigest returns the hex SHA-256 of everything that determines a program's runs: the dialect, the
// stages, and each case's name, stage, visibility, input and expected output.
func (s *Suite) CasesDigest() string {
	hash := sha256.New()
	if dialect := s.exercise.Dialect; dialect != nil {
		fmt.Fprintf(hash, "dialect %q %q\n", dialect.Name(), dialect.File())
	}
	for _, stage := range s.stages {
		fmt.Fprintf(hash, "stage %q %q\n", stage.id, hashedTitle(stage.id, stage.title))
	}
	for _, c := range s.cases {
		fmt.Fprintf(hash, "case %q %q %t %q %q\n", cmp.Or(c.SecretName, c.Name), c.Stage, c.Hidden, c.Input, c.Expected)
	}
	return hex.EncodeToString(hash.Sum(nil))
}

// hashedTitle returns the title of a stage as the digests have it. The stage "own" has another title if an instructor wrote
// its cases. Stored results were hashed with the usual title, and must not seem to be for other cases.
func hashedTitle(id, title string) string {
	if id == cases.OwnStage {
		return ownStageTitle
	}
	return title
}

// WeightsDigest returns the hex SHA-256 of the points of the stages and cases, and of the output penalty.
func (s *Suite) WeightsDigest() string {
	hash := sha256.New()
	for _, stage := range s.stages {
		fmt.Fprintf(hash, "stage %q %d\n", stage.id, stage.maxScore)
	}
	for _, c := range s.cases {
		fmt.Fprintf(hash, "case %q %d\n", cmp.Or(c.SecretName, c.Name), result.Points(c.Max))
	}
	if s.outputPenalty != nil {
		fmt.Fprintf(hash, "output penalty %d\n", *s.outputPenalty)
	}
	return hex.EncodeToString(hash.Sum(nil))
}

// FirstReleaseDigest returns a hash of the suite's cases and weights, computed as the first release
// 1.0.0 did. That release stored the hash with each result, so callers can check whether an old result
// was graded on this suite.
func (s *Suite) FirstReleaseDigest() string {
	hash := sha256.New()
	for _, stage := range s.stages {
		fmt.Fprintf(hash, "stage %q %q %d\n", stage.id, hashedTitle(stage.id, stage.title), stage.maxScore)
	}
	for _, c := range s.cases {
		fmt.Fprintf(hash, "case %q %q %t %d %q %q\n", cmp.Or(c.SecretName, c.Name), c.Stage, c.Hidden, c.Max, c.Input, c.Expected)
	}
	return hex.EncodeToString(hash.Sum(nil))
}

// HasStages reports whether the suite has exactly these stages, each worth the same points.
func (s *Suite) HasStages(stages []result.StageResult) bool {
	return slices.EqualFunc(s.stages, stages, func(own stage, other result.StageResult) bool {
		return own.id == other.ID && own.maxScore == other.MaxScore
	})
}

// fingerprint hashes the program's normalized output on all cases. It returns "" if the program
// printed nothing.
func fingerprint(runs []trial.Run) string {
	hash := sha256.New()
	printed := false
	for i := range runs {
		for _, line := range runs[i].NormalizedLines {
			fmt.Fprintln(hash, line)
			printed = true
		}
		fmt.Fprintln(hash, "--", runs[i].Verdict)
	}
	if !printed {
		return ""
	}
	return hex.EncodeToString(hash.Sum(nil))
}
