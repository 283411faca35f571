#!/bin/bash
# Grades a class as a Slurm job array, one shard a task:
#
#     sbatch --wait --array=0-3 slurm-array.sh CLASS OUT --config grading.yaml [FLAG...]
#
# CLASS is the folder with the submissions, OUT a folder that all nodes share; the
# flags are those of `isrgrade batch`. isrgrade finds its shard by the variables that
# Slurm sets.
# A task that is requeued goes on where it was, and so does one
# that is submitted again with the same OUT, as in --array=2.
#
#SBATCH --job-name=isrgrade
#SBATCH --cpus-per-task=2
#SBATCH --mem=4G
#SBATCH --time=02:00:00
#SBATCH --requeue
#SBATCH --output=isrgrade-%A_%a.log
set -eu

class=${1:?the folder with the submissions}
out=${2:?the folder for the shards}
shift 2

refuse() {
	echo "slurm-array.sh: $1" >&2
	exit 2
}

[ -n "${SLURM_ARRAY_TASK_ID:-}" ] || refuse "this job is not an array; give sbatch one task for each shard, as in --array=0-3"

# Slurm runs a copy of this script elsewhere: isrgrade must be on PATH, or named.
grader=${ISRGRADE:-isrgrade}

# Slurm numbers a resubmitted task within the new array. The first array's shape is
# therefore stored, and holds for all later ones.
shape=$out/.array
first=${SLURM_ARRAY_TASK_MIN:-0} step=${SLURM_ARRAY_TASK_STEP:-1} count=${SLURM_ARRAY_TASK_COUNT:-1}
last=$((first + step * (count - 1)))
if [ "$count" -gt 1 ] && [ "${SLURM_ARRAY_TASK_MAX:-$last}" -eq "$last" ] && [ ! -e "$shape" ] && [ ! -e "$out/shard-$SLURM_ARRAY_TASK_ID" ]; then
	mkdir -p "$out"
	echo "$first $step $count" >"$shape.$SLURM_ARRAY_TASK_ID"
	mv "$shape.$SLURM_ARRAY_TASK_ID" "$shape"
fi
if [ -e "$shape" ]; then
	read -r first step count <"$shape"
	last=$((first + step * (count - 1)))
	if ((SLURM_ARRAY_TASK_ID < first || SLURM_ARRAY_TASK_ID > last || (SLURM_ARRAY_TASK_ID - first) % step)); then
		tasks=$first-$last:$step
		refuse "$out has $count shards, and none for task $SLURM_ARRAY_TASK_ID; use --array=${tasks%:1}, or a new folder for another number of shards"
	fi
	export SLURM_ARRAY_TASK_MIN=$first SLURM_ARRAY_TASK_STEP=$step SLURM_ARRAY_TASK_COUNT=$count
fi

status=0
"$grader" batch --jobs "${SLURM_CPUS_PER_TASK:-1}" "$@" -o "$out/shard-$SLURM_ARRAY_TASK_ID" "$class" || status=$?

# 1 says that some submissions are wrong, which is no failure of the job.
[ "$status" -eq 1 ] || exit "$status"
