Faults that move a node's time of day, while its monotonic clock goes on.

`calendar` makes system calls. It prints how far its time of day has moved whenever raftsim
says so, and the time by its monotonic clock. With FRAGILE, it crashes if that goes back.

  $ cat >calendar <<'END'
  > #!/bin/sh
  > while read -r line; do
  >     now=${line#*'"now_us":'} day=${line#*'"day_us":'}
  >     now=${now%%[,\}]*} day=${day%%[,\}]*}
  >     case $line in
  >     *'"stop"'*) echo '{}'; continue ;;
  >     *'"life"'*) first=$day ;;
  >     *'"start"'*) echo '{"declare": {"stays_alive": true, "storage": "files", "calls": true, "assumes": ["ticks"]}}'; continue ;;
  >     *'"day_us"'*) echo "moved by $(((day - first) / 1000)) ms at $((now / 1000)) ms" >&2
  >         [ "$day" -lt "$first" ] && [ -n "$FRAGILE" ] && echo '{"crashed": "Backwards"}' && continue ;;
  >     esac
  >     echo "{\"role\": \"follower\", \"term\": 0, \"vote\": 0, \"deadline_us\": $((now + 100000))}"
  > done
  > END
  $ chmod +x calendar
  $ clock() { scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, '"$1" >c.json; }
  $ jump() { clock '"faults": [{"at": "250ms", "clock": {"nodes": 1, '"$1"'}}]'; }
  $ moves() { raftsim run c.json --node ./calendar --strict --trace - "$@" 2>&1 | pick -o '^moved.*|clock: .*' | sort; }

## It moves back or forward, and the monotonic clock does not

  $ jump '"jump": "-1.5s"'; moves
  clock: time of day set back by 1.5s: 1 (/faults/0)
  moved by -1500 ms at 300 ms
  $ moves --election-timeout 300ms
  clock: time of day set back by 3s: 1 (/faults/0)
  moved by -3000 ms at 500 ms
  $ jump '"jump": "1h", "only_time_of_day": true'; moves
  clock: time of day set forward by 3600s: 1 (/faults/0)
  moved by 3600000 ms at 300 ms
  $ jump '"jump": "1h"'; moves
  clock: 1 (/faults/0)

## It changes nothing for a node without a time of day

  $ quiet='"expect": {"progress_within": "never"}'
  $ scenario "$quiet" >plain.json
  $ scenario "$quiet"', "faults": [{"at": "250ms", "clock": {"nodes": "all", "jump": "-1s"}},
  >   {"at": "500ms", "clock": {"nodes": "all", "jump": "1s", "only_time_of_day": true}}]' >moved.json
  $ steps() { raftsim run "$1" --trace - | pick '^\[.*\] [1-3] '; }
  $ cmp <(steps plain.json) <(steps moved.json)
  $ raftsim run moved.json --strict --details | pick '^ *fault [0-9]'
  fault 1 (line 1): the fault "clock" had no effect: this implementation does not have a time of day
  fault 2 (line 2): the fault "clock" had no effect: this implementation does not have a time of day
  [1]

## shrink keeps the sign, and says what happens (all)

  $ clock '"nemeses": [{"every": "300ms", "clock": {"nodes": "a node", "jump": "-8s"}}]'
  $ FRAGILE=1 raftsim shrink c.json --node ./calendar -j 1 --time 5m 2>/dev/null >small.json
  $ pick -o 'the clock of [^.;]*|"clock": [^}]*.' <small.json
  the clock of node 1 is set to an earlier time of day
  "clock": {"nodes": 1, "jump": "-2s"}
  $ FRAGILE=1 raftsim explain small.json --node ./calendar 2>&1 | pick -o 'clock: .*'
  clock: time of day set back by 2s: 1 (/faults/0)

## A Raft that takes its timeouts from the time of day elects no leader (all)

  $ cp ../tests/python/threaded*.py .
  $ run() { raftsim run recipes/time-of-day-set-back --node 'python3 threaded.py' | pick -o '^AS EXPECTED|^[a-z_]+ .*MISSED' | uniq; }
  $ run
  AS EXPECTED
  $ sed -i 's/time[.]monotonic/time.time/' threaded_raft.py; run
  elections_at_least 1 0 MISSED
  [1]
