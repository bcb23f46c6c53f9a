#!/bin/sh
# A sweep in shards as a Slurm job array, submitted from the top of the tree,
# which all nodes see:
#
#     sbatch --wait --array=1-N tools/cluster/slurm.sbatch N DIRECTORY FILE... [OPTION]...
#     build/tools/raftsim merge DIRECTORY/*.json --json all.json
#
# merge names shards that are missing, and refuses a report that another build
# has left in DIRECTORY; --array=I runs shard I alone again. N is at most
# MaxArraySize - 1: 1000, unless the cluster says otherwise.
#SBATCH --job-name=raftsim
#SBATCH --cpus-per-task=1
#SBATCH --output=raftsim-%A-%a.log
exec tools/cluster/shard.sh "$SLURM_ARRAY_TASK_ID" "$@" --jobs 1
