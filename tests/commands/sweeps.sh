# shellcheck shell=bash
# What the transcripts of sweeps begin with.

# Any seed of good.json goes well; of some.json, the seeds 14, 21, 36 ... fail.
scenario >good.json
echo '{"description": "y", "duration": "1s", "expect": {"commits_at_least": 43}}' >some.json

# Sweeps, and leaves out the progress.
sweep() {
    raftsim sweep "$@" 2>/dev/null
}

# program FILE LINE...: makes a script.
program() {
    printf '%s\n' '#!/bin/sh' "${@:2}" >"$1"
    chmod +x "$1"
}

# worker SEED COMMANDS [SEED COMMANDS...]: makes ./worker, which runs raftsim, but
# does COMMANDS instead of reporting SEED. There, `die SIGNAL` kills the worker,
# `pass` reports the run after all, and `alone` tells whether the seed is run alone,
# for its last steps.
worker() {
    cat >worker <<'END'
#!/bin/sh
ARGS=$*
die() { kill -$1 $$; exit; }
pass() { printf '%s\n' "$line"; }
alone() { case $ARGS in *--verbose*) true ;; *) false ;; esac; }
raftsim "$@" | while read -r line; do case $line in
END
    printf "*'\"seed\":\"%s\"'*) %s ;;\n" "$@" >>worker
    echo '*) pass ;; esac; done' >>worker
    chmod +x worker
}
