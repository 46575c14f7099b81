#!/bin/sh
# A job array of four shards. Submit it from a project with netsplit installed, on a shared file system:
#   sbatch --wait slurm.sh scenarios --seeds 1..10000
#   npx netsplit merge-reports reports
#SBATCH --job-name=netsplit
#SBATCH --array=1-4
#SBATCH --cpus-per-task=1

# Exit code 1 means that a run failed. The merged result reports that.
npx netsplit check "$@" --strict --jobs "$SLURM_CPUS_PER_TASK" \
  --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" --report "reports/$SLURM_ARRAY_TASK_ID.json" || test $? -eq 1
