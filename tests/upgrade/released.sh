#!/bin/sh
# Builds the Raft library of a release, with its own adapter, into OUTPUT,
# which --node takes.
# usage: released.sh SOURCE RELEASE OUTPUT CC [OPTION...]
set -eu
source=$1
release=$2
output=$3
shift 3

room=$(mktemp -d)
trap 'rm -rf "$room"' EXIT
git -C "$source" archive -o "$room/tree.tar" "$release" raft sim
tar -x -f "$room/tree.tar" -C "$room"
output=$(realpath "$output")
cd "$room"
# What an adapter exports is named so. The warnings of later compilers are not for
# a release.
"$@" -std=c11 -O1 -g -w -shared -fPIC -Wl,-Bsymbolic,--no-undefined -I . \
    -Dsim_raft_node_type=raftsim_node_type raft/*.c \
    sim/builtin/*.c sim/base/*.c sim/node/*.c sim/random/*.c -o "$output"
