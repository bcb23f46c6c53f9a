#!/bin/sh
# What was found in libraft 0.15 is still found.
# usage: libraft.sh RAFTSIM VERSION   (at the top of the tree)
set -u
raftsim=$1
tested=0
passing=0

# expect CODE FILE [OPTION...]
expect() {
    code=$1
    shift
    tested=$((tested + 1))
    said=$("$raftsim" run "$@" --node libraft 2>&1)
    if [ $? = "$code" ]; then
        passing=$((passing + 1))
    else
        printf '%s\n' "$said"
    fi
}

case $2 in
0.15*)
    for file in scenarios/libraft/*.json; do
        expect 0 "$file" --seeds 1..20
    done
    # Of these it dies, or breaks its contract: as expected would be news.
    for file in scenarios/libraft/dies/*.json; do
        expect 3 "$file"
    done
    ;;
*) echo "left out: what was found in libraft 0.15: this machine has libraft $2" ;;
esac
echo "Synthesis: Tested: $tested | Passing: $passing"
[ "$tested" = "$passing" ]
