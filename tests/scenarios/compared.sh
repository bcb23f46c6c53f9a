#!/bin/sh
# libraft passes or fails each scenario for the reason that the table has. To make
# the table anew, run the same command with --output tools/nodes/COMPARED.md.
# usage: compared.sh RAFTSIM   (at the top of the tree)
set -eu
table=$(mktemp)
trap 'rm -f "$table"' EXIT
"$1" compare scenarios/*.json --node builtin --node libraft --output "$table" >/dev/null
diff tools/nodes/COMPARED.md "$table"
