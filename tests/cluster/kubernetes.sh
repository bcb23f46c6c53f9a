#!/bin/sh
# The command of tools/cluster/kubernetes.yaml, as the pods of a Job run it.
# shellcheck source=tests/cluster/common.sh
. "$(dirname "$0")/common.sh"

command=$(sed -n 's/^ *- \(exec .*\)/\1/p' tools/cluster/kubernetes.yaml |
    sed "s|/results|$scratch/results|; s|scenarios/swarm.json|$scratch/some.json|
        s|--seeds [0-9.]*|--seeds $seeds|")
shards=$(sed -n 's/^ *completions: //p' tools/cluster/kubernetes.yaml)
[ "$shards" = 4 ] || fail "the file is of $shards shards"
for index in 2 0 1 3; do
    # A pod that failed is started again.
    JOB_COMPLETION_INDEX=$index sh -c "$command" >"$scratch/log" 2>&1 ||
        JOB_COMPLETION_INDEX=$index sh -c "$command" >"$scratch/log" 2>&1 ||
        fail "shard $((index + 1))"
done
"$raftsim" merge "$scratch"/results/*.json --json "$scratch/all.json" \
    >"$scratch/merged" || true
expect_whole "$scratch/all.json"

# A pod that is to end is sent SIGTERM, which only its first process gets. The sweep
# would go on for hours.
command=$(echo "$command" | sed "s|--seeds $seeds|--seeds 1..100000000|")
# Other engines tell all processes, and a report is left of what was run.
for whom in process group; do
    : >"$scratch/log" # or the wait below could end by what the last pod wrote
    JOB_COMPLETION_INDEX=0 setsid sh -c "$command" >"$scratch/log" 2>&1 &
    pod=$!
    until grep -q seed "$scratch/log"; do sleep 0.05; done
    case $whom in
    process) kill -TERM $pod ;;
    group) kill -TERM -$pod ;;
    esac
    code=0
    wait $pod || code=$?
    [ "$code" = 130 ] || fail "exit code $code after SIGTERM to the $whom"
    [ -f "$scratch/results/1.json" ] || fail "no report of what was run"
done
echo "a pod that is to end ends in good order"
