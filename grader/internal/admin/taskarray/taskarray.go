// Package taskarray finds a task's place in a Slurm job array or a Kubernetes Indexed Job.
package taskarray

import (
	"fmt"
	"strconv"
)

// Task is the position of one task in an array of Count tasks. Index counts from 1.
type Task struct{ Index, Count int }

// FromEnvironment returns this process's task and the variable that holds its index. Outside an
// array it returns the zero Task and "".
func FromEnvironment(lookUp func(string) (string, bool)) (Task, string, error) {
	for _, scheduler := range schedulers() {
		if _, found := lookUp(scheduler.index); found {
			task, err := scheduler.task(lookUp)
			return task, scheduler.index, err
		}
	}
	return Task{}, "", nil
}

// arrayVariables names the environment variables that a scheduler sets for an array task.
type arrayVariables struct {
	index, count, first, step string // first and step may be ""
}

// SlurmIndex is the variable that holds the index of a Slurm task.
const SlurmIndex = "SLURM_ARRAY_TASK_ID"

func schedulers() []arrayVariables {
	return []arrayVariables{
		{SlurmIndex, "SLURM_ARRAY_TASK_COUNT", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_STEP"},
		// Kubernetes sets the index of an Indexed Job. The user must set the count in the Job's YAML
		// file.
		{"JOB_COMPLETION_INDEX", "JOB_COMPLETIONS", "", ""},
	}
}

func (v arrayVariables) task(lookUp func(string) (string, bool)) (Task, error) {
	index, err := number(lookUp, v.index, -1)
	if err != nil {
		return Task{}, err
	}
	count, err := number(lookUp, v.count, -1)
	if err != nil {
		return Task{}, err
	}
	first, err := number(lookUp, v.first, 0)
	if err != nil {
		return Task{}, err
	}
	step, err := number(lookUp, v.step, 1)
	if err != nil {
		return Task{}, err
	}
	at := index - first
	if count < 1 || step < 1 || at < 0 || at%step != 0 || at/step >= count {
		return Task{}, fmt.Errorf("%s=%d is not among %s=%d consecutive indices; number the tasks from 0 without gaps, or give --shard I/N", v.index, index, v.count, count)
	}
	return Task{at/step + 1, count}, nil
}

// number returns the value of the named environment variable as an integer. The last argument is the
// default for an unset variable; a negative default means that the variable is required.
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
