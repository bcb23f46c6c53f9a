#!/bin/sh
# Builds fuzzers and runs them all at once: each keeps one processor busy.
# Each runs for RAFTSIM_FUZZ_SECONDS, and keeps its corpus for the next time. Without
# that variable, it tries a fixed number of inputs from a fixed seed.
# usage: tests/fuzz/run.sh raft|parsers
set -u
cd "$(dirname "$0")/../.." || exit 1
# shellcheck source=tools/setup.sh
. tools/setup.sh
build='build-test/fuzz'
if [ -n "${RAFTSIM_FUZZ_SECONDS-}" ]; then
    corpus='build-test/corpus'
    budget=-max_total_time=$RAFTSIM_FUZZ_SECONDS
else
    corpus=$build/corpus
    budget='-runs=5000 -seed=1'
    rm -rf "$corpus"
fi

targets=
for file in tests/fuzz/fuzz_*.c; do
    case ${1-}:$file in
    parsers:*/fuzz_raft_*) ;;
    raft:*/fuzz_raft_* | parsers:*) targets="$targets $(basename "$file" .c)" ;;
    esac
done
[ -n "$targets" ] || fail "the fuzzers are those of 'raft' or of 'parsers'"

fuzz() { # TARGET
    mkdir -p "$corpus/$1" || return 1
    case $1 in
    fuzz_scenario) examples="scenarios tests/bad_scenarios" ;;
    *) examples=$(ls -d "tests/fuzz_seeds/$1" 2>/dev/null) ;;
    esac
    # shellcheck disable=SC2086  # lists of words
    UBSAN_OPTIONS=halt_on_error=1 "$build/tests/fuzz/$1" $budget \
        -print_final_stats=1 -close_fd_mask=3 -artifact_prefix="$corpus/" \
        "$corpus/$1" $examples >"$build/$1.log" 2>&1
}

# shellcheck disable=SC2086  # a list of words
set -- $targets
configure $build clang -Dfuzz=true -Dtests=disabled -Db_sanitize=address,undefined \
    -Db_lundef=false -Dc_args=-fsanitize=fuzzer-no-link || exit 1
printf 'tests/fuzz/%s\n' "$@" | xargs ninja -C $build || exit 1

pids=
for target in "$@"; do
    fuzz "$target" &
    pids="$pids $!"
done
good=0
for pid in $pids; do
    wait "$pid" && good=$((good + 1))
done
for target in "$@"; do
    tail -n 100 "$build/$target.log"
done
echo "fuzz: Tested: $# | Passing: $good"
[ "$good" = $# ]
