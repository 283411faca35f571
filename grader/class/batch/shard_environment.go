package batch

import (
	"cmp"
	"fmt"
	"strconv"

	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

// This file finds the shard that a task of a cluster scheduler has to grade.

// arrayVariables names the environment variables that tell a task its place in a Slurm job array or a
// Kubernetes Indexed Job. The tasks have the indices first, first+step, and so on.
type arrayVariables struct {
	index, count string
	first, step  string // "" if the scheduler has no such variable
}

const slurmIndex = "SLURM_ARRAY_TASK_ID"

// ShardFromEnvironment returns the shard (the part of the class to grade) of a Slurm array task or of a pod
// in a Kubernetes Indexed Job, and the variable that selected it. Elsewhere it returns the whole class and "".
func ShardFromEnvironment(lookUp func(string) (string, bool)) (manifest.Shard, string, error) {
	for _, variables := range []arrayVariables{
		{slurmIndex, "SLURM_ARRAY_TASK_COUNT", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_STEP"},
		// Kubernetes sets the index. The user must set the count in the Job's YAML file.
		{index: "JOB_COMPLETION_INDEX", count: "JOB_COMPLETIONS"},
	} {
		if _, found := lookUp(variables.index); found {
			shard, err := variables.shard(lookUp)
			return shard, variables.index, err
		}
	}
	return manifest.Shard{}, "", nil
}

// ShardOfTask is like [ShardFromEnvironment] for a task whose output folder is out. When a single task
// is resubmitted, Slurm presents it as an array of one task, which would mean the whole class. Such a
// task instead continues the shard that is recorded in out, and the string result is then out.
func ShardOfTask(lookUp func(string) (string, bool), out string) (manifest.Shard, string, error) {
	shard, variable, err := ShardFromEnvironment(lookUp)
	if err != nil || variable != slurmIndex || !shard.IsWhole() {
		return shard, variable, err
	}
	if stored, err := folder.Folder(out).Manifest(); err == nil {
		return stored.Shard, out, nil
	}
	text, _ := lookUp(variable)
	// The indices of a complete job array begin at 0 or 1. A single task with a higher index is therefore meant to repeat
	// one shard, and must not grade the whole class.
	if index, _ := strconv.Atoi(text); index > 1 {
		return manifest.Shard{}, variable, fmt.Errorf("%s=%d is the only task of its array, "+
			"and %s holds no shard to continue; "+
			"give --shard I/N as in the first submission of the array, or --shard 1/1 for the whole class", variable, index, out)
	}
	return shard, variable, nil
}

func (v arrayVariables) shard(lookUp environment) (manifest.Shard, error) {
	index, indexErr := lookUp.number(v.index)
	count, countErr := lookUp.number(v.count)
	first, firstErr := lookUp.numberOr(v.first, 0)
	step, stepErr := lookUp.numberOr(v.step, 1)
	if err := cmp.Or(indexErr, countErr, firstErr, stepErr); err != nil {
		return manifest.Shard{}, err
	}
	offset := index - first
	if count < 1 || step < 1 || offset < 0 || offset%step != 0 || offset/step >= count {
		return manifest.Shard{}, fmt.Errorf("%s=%d is not among %s=%d consecutive indices; "+
			"number the tasks from 0 without gaps, or give --shard I/N", v.index, index, v.count, count)
	}
	return manifest.Shard{Index: offset/step + 1, Count: count}, nil
}

// environment looks up a variable, like [os.LookupEnv].
type environment func(name string) (string, bool)

// number returns the value of a variable that must be a non-negative integer.
func (lookUp environment) number(name string) (int, error) {
	text, _ := lookUp(name)
	value, err := strconv.Atoi(text)
	if err != nil || value < 0 {
		return 0, fmt.Errorf("%s is %q; it must be a number, or give --shard I/N", name, text)
	}
	return value, nil
}

// numberOr is like number, but returns fallback if the variable is unset or name is "".
func (lookUp environment) numberOr(name string, fallback int) (int, error) {
	if _, found := lookUp(name); !found || name == "" {
		return fallback, nil
	}
	return lookUp.number(name)
}
