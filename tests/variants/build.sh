#!/bin/sh
# Builds a variant of the toy Raft in tests/nodes: OUTPUT, an adapter.
# usage: build.sh PATCH_PROGRAM PATCH SOURCE OUTPUT CC [OPTION...]
set -eu
program=$1
patch=$2
source=$3
output=$4
shift 4

room=$(mktemp -d)
trap 'rm -rf "$room"' EXIT
mkdir -p "$room/tests/nodes"
cp "$source"/tests/nodes/tick_* "$room/tests/nodes"
"$program" --batch --silent --fuzz=0 --strip=1 --directory="$room" \
    --no-backup-if-mismatch --reject-file=- <"$patch" || {
    echo "$patch: does not fit tests/nodes any more" >&2
    exit 1
}
"$@" -std=c2x -O1 -shared -fPIC -I "$source" "$room"/tests/nodes/tick_*.c \
    -o "$output"
