#!/bin/sh
# right.sh RAFTSIM FOLDER: the template and the variants that are right, built in FOLDER,
# pass 'raftsim test'.
set -eu
top=$(cd "$(dirname "$0")/../.." && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# A sole voter that saves no vote deviates from the paper, and harms nothing.
"$1" test --node "$2/alone-without-a-vote.so" --runs 300 --failures "$scratch" \
    --allow majority_elects
for name in batches empty-acknowledgement late-acknowledgement refusal-at-once \
    role-not-shown; do
    "$1" test --node "$2/$name.so" --runs 300 --failures "$scratch"
done
raftsim=$(realpath "$1")
cd "$top"
"$raftsim" test --node "python3 tools/nodes/template.py" --runs 60 \
    --failures "$scratch"
