package class

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
)

// Shard is one of Count parts of a class; Index is from 1. The zero value is the whole class.
type Shard struct {
	Index int `json:"index"`
	Count int `json:"count"`
}

// ParseShard reads "2/8".
func ParseShard(text string) (Shard, error) {
	first, second, found := strings.Cut(text, "/")
	index, err1 := strconv.Atoi(first)
	count, err2 := strconv.Atoi(second)
	if !found || err1 != nil || err2 != nil || count < 1 || index < 1 || index > count {
		return Shard{}, fmt.Errorf("the shard is %q; give I/N with I from 1 to N, as in 1/4", text)
	}
	return Shard{index, count}, nil
}

func (s Shard) whole() bool { return s.Count <= 1 }

// String returns "2/8", and "1/1" for the whole class.
func (s Shard) String() string {
	if s.whole() {
		return "1/1"
	}
	return fmt.Sprintf("%d/%d", s.Index, s.Count)
}

// Has reports whether a submission belongs to the shard. It depends only on the id, so adding
// or removing other submissions moves none.
func (s Shard) Has(id string) bool {
	if s.whole() {
		return true
	}
	sum := sha256.Sum256([]byte(id))
	return binary.BigEndian.Uint64(sum[:8])%uint64(s.Count) == uint64(s.Index-1)
}

// arrayVariables names the environment variables that a scheduler sets for an array task.
type arrayVariables struct {
	index, count, first, step string // first and step may be ""
}

const slurmIndex = "SLURM_ARRAY_TASK_ID"

func schedulers() []arrayVariables {
	return []arrayVariables{
		{slurmIndex, "SLURM_ARRAY_TASK_COUNT", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_STEP"},
		// Kubernetes sets the index of an Indexed Job; the manifest must set the count.
		{"JOB_COMPLETION_INDEX", "JOB_COMPLETIONS", "", ""},
	}
}

// ShardFromEnvironment returns the shard of a Slurm array task or of a pod in a Kubernetes
// Indexed Job, and the variable that selected it. Elsewhere it returns the whole class and "".
func ShardFromEnvironment(lookUp func(string) (string, bool)) (Shard, string, error) {
	for _, scheduler := range schedulers() {
		if _, found := lookUp(scheduler.index); !found {
			continue
		}
		shard, err := scheduler.shard(lookUp)
		return shard, scheduler.index, err
	}
	return Shard{}, "", nil
}

// ShardOfTask is ShardFromEnvironment for a task that writes to out. Slurm presents a task that
// is resubmitted alone as an array of one, so such a task continues the shard in its output
// folder.
func ShardOfTask(lookUp func(string) (string, bool), out string) (Shard, string, error) {
	shard, variable, err := ShardFromEnvironment(lookUp)
	if err != nil || variable != slurmIndex || !shard.whole() {
		return shard, variable, err
	}
	if stored, err := readManifest(out); err == nil {
		return stored.Shard, out, nil
	}
	if index, _ := number(lookUp, slurmIndex, 0); index > 1 { // a whole array begins at 0 or 1
		return Shard{}, variable, fmt.Errorf("%s=%d is the only task of its array, and %s holds no shard to continue; "+
			"give --shard I/N as in the first submission of the array, or --shard 1/1 for the whole class", slurmIndex, index, out)
	}
	return shard, variable, nil
}

func (v arrayVariables) shard(lookUp func(string) (string, bool)) (Shard, error) {
	index, err := number(lookUp, v.index, -1)
	if err != nil {
		return Shard{}, err
	}
	count, err := number(lookUp, v.count, -1)
	if err != nil {
		return Shard{}, err
	}
	first, err := number(lookUp, v.first, 0)
	if err != nil {
		return Shard{}, err
	}
	step, err := number(lookUp, v.step, 1)
	if err != nil {
		return Shard{}, err
	}
	at := index - first
	if count < 1 || step < 1 || at < 0 || at%step != 0 || at/step >= count {
		return Shard{}, fmt.Errorf("%s=%d is not among %s=%d consecutive indices; number the tasks from 0 without gaps, or give --shard I/N", v.index, index, v.count, count)
	}
	return Shard{at/step + 1, count}, nil
}

// number parses a variable. If it is unset, number returns otherwise, or an error if that is
// negative.
func number(lookUp func(string) (string, bool), name string, otherwise int) (int, error) {
	text, found := "", false
	if name != "" {
		text, found = lookUp(name)
	}
	if !found && otherwise >= 0 {
		return otherwise, nil
	}
	value, err := strconv.Atoi(text)
	if err != nil || value < 0 {
		return 0, fmt.Errorf("%s is %q; it must be a number, or give --shard I/N", name, text)
	}
	return value, nil
}
