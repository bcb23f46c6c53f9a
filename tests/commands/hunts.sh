# shellcheck shell=bash
# What the transcripts of hunts begin with. Mutants are shell scripts here, which
# report what a case needs; the control is raftsim itself.

mkdir m b
scenario '"nemeses": [
    {"every": "300ms", "crash": "a node", "for": "50ms"},
    {"every": "300ms", "isolate": "leader", "for": "50ms"},
    {"every": "300ms", "pause": "leader", "chance": "0%"}]' >s.json
scenario >t.json

# These are the functions that the script of a mutant can use. good, bad and other
# report the next run. One script serves for a trial and for a single run of it: that
# one ends as the script does.
cat >functions <<'END'
ARGS=$(echo "$*" | sed 's/ -- /, -- /')
FIRST=$(echo "$*" | sed -E 's/.* --seeds?=([0-9]+).*/\1/')
FILES=$(echo "$*" | sed 's/.* -- //' | wc -w)
RUNS=0
report() {
    printf '{"seed":"%s","verdict":"%s","steps":%s,"failure":%s}\n' \
        $((FIRST + RUNS / FILES)) "$1" "$2" "${3:-null}"
    RUNS=$((RUNS + 1))
}
case $ARGS in
*--until-failure*) good() { report as_expected 10; } ;;
*) good() { trap '[ $? != 0 ] || report as_expected 10' EXIT; } ;;
esac
always_good() { while :; do good; done; }
bad() { report unexpected 5 "{\"what\":\"$1\"}"; }
other() { report "$1" 5 "{\"what\":\"${2:-$1}\"}"; }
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

# Hunts with two trials in s.json.
loud_hunt() {
    raftsim hunt --mutants m --build b --scenario s.json -j 2 --starts 2 --budget 100ms "$@"
}

# Hunts, and leaves out the progress and the times.
hunt() {
    loud_hunt "$@" 2>/dev/null | timeless
}

timeless() {
    sed -E 's/[0-9]+\.[0-9]+ s/T/g'
}

# Makes the scenarios that a hunt takes if none is named; plain() is such a hunt.
general_scenarios() {
    mkdir scenarios
    cp s.json scenarios/swarm.json
    cp t.json scenarios/swarm-leases.json
}

plain() {
    raftsim hunt --mutants m --build b -j 2 --starts 1 --budget 100ms "$@"
}
