# shellcheck shell=bash
# What the transcripts of hunts begin with. Mutants are shell scripts here, which
# report what a case needs; the control is raftsim itself.

mkdir m b
scenario '"nemeses": [
    {"every": "300ms", "crash": "a node", "for": "50ms"},
    {"every": "300ms", "isolate": "leader", "for": "50ms"},
    {"every": "300ms", "pause": "leader", "chance": "0%"}]' >s.json
scenario >t.json

# What the script of a mutant can use. The first four report a run.
cat >functions <<'END'
ARGS=$(echo "$*" | sed 's/ -- /, -- /')
good() { echo '{"seed":"1","verdict":"as_expected","steps":10}'; }
always_good() { while :; do good; done; }
bad() { printf '{"seed":"1","verdict":"unexpected","steps":5,"violation":{"property":"%s"}}\n' "$1"; }
other() { printf '{"seed":"1","verdict":"%s","steps":5,"violation":null}\n' "$1"; }
without() { case $ARGS in *"/nemeses/$1,"*) true ;; *) false ;; esac; }
first_start() { case $ARGS in *=1000000000000*) true ;; *) false ;; esac; }
log() { echo "$ALL" >>log; }
ALL=$*
END

# mutant NAME EXPECTED SCRIPT [LINE...]: makes one, with more LINEs in its header.
mutant() {
    printf '%s\n' "name: $1" 'happened: here' 'defect: It errs.' "expected: $2" \
        "${@:4}" '' >"m/$1.patch"
    printf '%s\n' '#!/bin/sh' ". '$PWD/functions'" "$3" >"b/raftsim-$1"
    chmod +x "b/raftsim-$1"
}

# Two trials in s.json.
loud_hunt() {
    raftsim hunt --mutants m --build b --scenario s.json -j 2 --starts 2 --budget 300ms "$@"
}

# Without what it says of its progress, and without times.
hunt() {
    loud_hunt "$@" 2>/dev/null | timeless
}

timeless() {
    sed -E 's/[0-9]+\.[0-9]+ s/T/g'
}

# The scenarios that a hunt takes if none is named, and such a hunt.
general_scenarios() {
    mkdir scenarios
    cp s.json scenarios/swarm.json
    cp t.json scenarios/swarm-leases.json
}

plain() {
    raftsim hunt --mutants m --build b -j 2 --starts 1 --budget 300ms "$@"
}
