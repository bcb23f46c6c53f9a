#!/bin/sh
# Revision 7f2cc16 saved what lies in tests/failures/, which is never written
# anew: the failures are still recognised, shrunk, and merged into reports.
#
#   raftsim/     failures of `raftsim` itself, or of an adapter that dies
#   MUTANT/      failures of raftsim-MUTANT
#   shard-2.json a report on no-progress.json
#
# usage: failures.sh FAILURES RAFTSIM NODES [MUTANTS]
set -eu
failures=$1
raftsim=$(realpath "$2")
nodes=$3    # the directory with dies.so
mutants=${4:-} # the directory with raftsim-MUTANT; without it: only raftsim/

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r "$failures" "$work/failures"
cp "$nodes/dies.so" "$work"
cd "$work"
export STRANGE=abort # how it dies

fail() {
    echo "$*"
    exit 1
}

# is_in TEXT FILE
is_in() {
    grep -qF "$1" "$2" || fail "no $1 in: $(cat "$2")"
}

# A failure's node runs for a user who has given it before.
"$raftsim" run first-election --node ./dies.so --max-steps 1 >out || true

# Exit codes tell of the failure itself; the output is what counts.
n=0
for folder in failures/*/; do
    name=$(basename "$folder")
    command=$raftsim
    state=still_failing
    end='"replay":{"end":"same","followed":true'
    if [ "$name" = half-is-majority ]; then
        # Today the leader without a majority is found before what it commits.
        state=parted
        end='"check":"election_safety.leader_without_majority"'
    fi
    if [ "$name" != raftsim ]; then
        [ -n "$mutants" ] || continue
        command=$mutants/raftsim-$name
    fi
    for file in "$folder"*.json; do
        n=$((n + 1))
        case $file in */death-1.json) continue ;; esac # it takes the process
        "$command" replay --json "$file" >out || true
        is_in "$end" out
    done
    count=$(find "$folder" -name '*.json' | wc -l)
    echo '{"description": "Sound", "duration": "1ms",
           "expect": {"progress_within": "never"}}' >sound.json
    "$command" sweep sound.json --seeds 1..1 --corpus "$folder" --json report \
        >told || true
    [ "$(grep -o "\"state\":\"$state\"" report | wc -l)" -eq "$count" ] ||
        fail "not all of $count are $state: $(cat told)"
done
[ "$n" -ge 2 ] || fail "there are no failures in $failures"

if [ -n "$mutants" ]; then
    "$mutants/raftsim-vote-twice" shrink failures/vote-twice/*.json \
        -o small.json --time 20s >out 2>&1 || fail "cannot shrink: $(cat out)"
    "$mutants/raftsim-vote-twice" run --json small.json >out || true
    is_in '"check":"one_vote_per_term.second_vote_in_term"' out
fi

"$raftsim" sweep failures/no-progress.json --seeds 1..26 --shard 1/2 \
    --json shard-1.json >told 2>&1 || true
is_in '"kind":"progress.not_recovered_in_time"' shard-1.json
is_in '"raftsim":"0.1.0"' failures/shard-2.json
sed 's|failures/no-progress|no-progress|g' shard-1.json >renamed.json
"$raftsim" merge renamed.json failures/shard-2.json --json merged >told || true
is_in '"complete":true,"runs":26,"failed":26' merged
