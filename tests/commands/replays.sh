# shellcheck shell=bash
# What the transcripts of replays begin with.

scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' >one.json

# crashing_node FILE [DECLARATIONS]: makes a program with a timer at WAIT
# microseconds. It then crashes with ERROR if FAILS divides its seed.
crashing_node() {
    sed "s/DECLARATIONS/${2:-}/" >"$1" <<'END'
#!/bin/sh
while read -r line; do
    case $line in
    *'"stop"'*) echo '{}' ;;
    *'"life"'*) seed=${line#*'"seed":'}
        echo "{\"role\": \"follower\", \"term\": 0, \"vote\": 0, \"deadline_us\": ${WAIT:-1000}}" ;;
    *'"timer"'*) [ $((${seed%%,*} % FAILS)) = 0 ] && echo "{\"crashed\": \"${ERROR:-KeyError}\"}" ||
        echo '{"role": "follower", "term": 0, "vote": 0, "deadline_us": 9000000}' ;;
    *) echo '{"declare": {"stays_alive": true DECLARATIONS}}' ;;
    esac
done
END
    chmod +x "$1"
}
