package batch

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"sync"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/submission"
	"isrgrade/runner"
)

// This file hashes what all results of a run depend on: the cases, the options and isrgrade itself.

// settingsKey returns the key that all submissions of a run share. Its Content field, which differs for each
// submission, is empty. The level is that of the confinement.
func settingsKey(grading submission.Grader, level string) (journal.Key, error) {
	options, err := optionsDigest(grading.Options, level, grading.Locate, grading.Toolchain.AllowRead...)
	if err != nil {
		return journal.Key{}, err
	}
	self, err := executableDigest()
	if err != nil {
		return journal.Key{}, err
	}
	weights := grading.Suite.WeightsDigest()
	return journal.Key{Suite: session.SuiteDigest(grading), Weights: weights, Options: options, Grader: self}, nil
}

// hashedOptions has the options that a result depends on. Output folders store the digest of its JSON, so its names and
// their order never change, and a new field must be omitted at its zero value.
type hashedOptions struct {
	Limits         runner.Limits
	Strict         bool
	FailFast       bool
	MaxTimeouts    int  `json:"MostTimeouts"`
	StageByStage   bool // always false
	HopelessAfter  int
	ExperimentRuns int
	ExperimentTime time.Duration
	EvidenceForAll bool
}

// optionsDigest hashes the options. The locate argument is set if faulty lines are searched for, and allowRead lists
// further paths that programs may read.
func optionsDigest(options grader.Options, level string, locate bool, allowRead ...string) (string, error) {
	hashed := hashedOptions{
		Limits: options.Limits, Strict: options.Strict, FailFast: options.FailFast, MaxTimeouts: options.MaxTimeouts,
		HopelessAfter: options.HopelessAfter, ExperimentRuns: options.ExperimentRuns,
		ExperimentTime: options.ExperimentTime, EvidenceForAll: options.EvidenceForAll,
	}
	text, err := json.Marshal(struct {
		Options   hashedOptions
		Level     string
		Locate    bool     `json:",omitempty"`
		AllowRead []string `json:",omitempty"`
	}{hashed, level, locate, allowRead})
	if err != nil {
		return "", fmt.Errorf("digest the options: %w", err)
	}
	return journal.HexDigest(string(text)), nil
}

// executableDigest hashes the grader's own file, once for all runs of the process.
var executableDigest = sync.OnceValues(hashExecutable)

func hashExecutable() (string, error) {
	path, err := os.Executable()
	if err != nil {
		return "", fmt.Errorf("find the grader's own file: %w", err)
	}
	file, err := os.Open(path)
	if err != nil {
		return "", fmt.Errorf("read the grader's own file: %w", err)
	}
	defer file.Close()
	// The digest only has to tell one build from another. SHA-256 would take longer than a whole run that grades nobody.
	first, second := crc32.NewIEEE(), crc32.New(crc32.MakeTable(crc32.Castagnoli))
	size, err := io.Copy(io.MultiWriter(first, second), file)
	if err != nil {
		return "", fmt.Errorf("read the grader's own file: %w", err)
	}
	return journal.HexDigest(fmt.Sprint(size, first.Sum32(), second.Sum32())), nil
}
