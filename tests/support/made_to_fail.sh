#!/bin/sh
# tests/support/fork_runner.c reports each test of the suite `fails`, and no other.
#
# usage: made_to_fail.sh COMMAND   (at the top of the tree)
set -u
export ASAN_OPTIONS=detect_leaks=1 UBSAN_OPTIONS=halt_on_error=1
scratch=$(mktemp -d) || exit 1
trap 'rm -rf "$scratch"' EXIT

sed -n 's|^Test(fails, \([a-z_]*\).*|fails/\1|p' tests/support/made_to_fail.c |
    sort >"$scratch/expected"
WITHOUT='other passes/left_out' "$1" >"$scratch/output" 2>&1
status=$?
sed -n 's/^\[FAIL\] \([^:]*\): .*/\1/p' "$scratch/output" |
    sort >"$scratch/failed"
if [ "$status" != 1 ] || [ ! -s "$scratch/expected" ] ||
    ! diff "$scratch/expected" "$scratch/failed"; then
    cat "$scratch/output"
    echo "exit code $status"
    exit 1
fi
