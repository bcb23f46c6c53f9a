#!/bin/sh
# Runs a test whose lines of shell use paths without quotes. Each of those paths is
# replaced by a link that needs none.
# usage: plain_paths.sh PROGRAM [ARGUMENT...]
set -eu
links=$(mktemp -d)
trap 'rm -rf "$links"' EXIT
for name in RAFTSIM RAFTSIM_SOURCE RAFTSIM_MUTANTS NODES VARIANTS UNREPEATABLE; do
    path=$(printenv $name) || continue
    link=$links/$name
    if [ -f "$path" ]; then # a program keeps its name
        mkdir "$link"
        link=$link/${path##*/}
    fi
    ln -s "$path" "$link"
    export "$name=$link"
done
"$@"
