A shrunk scenario does not pass for nothing after a change to the jitter of a timer.

  $ raftsim init >/dev/null
  $ gcc -g -fPIC -I"$(raftsim --includedir)" -c my_node.c
  $ build() { sed "$2" my_raft.c >$1.c && gcc -g "${@:3}" -shared -fPIC $1.c my_node.o -o $1.so; }
  $ twice='/voted_for == 0 || /d'
  $ shifted='s/rand() %/(rand() >> 1) %/'
  $ wider='s/% timeout_us/% (9 * timeout_us)/'
  $ old_acks='s/role != LEADER || reply->term != raft->term/role != LEADER/'
  $ shrink() { raftsim shrink "$1" --portable --node ./bad.so -j 1 -o min.json "${@:2}" 2>&1; }
  $ run() { raftsim run min.json --node "./$1.so" -q "${@:2}" | unnamed; }
  $ survives_jitter() {
  >   for jitter in "$shifted" "$wider"; do
  >     build other "$1; $jitter" && run other | pick '^FAILED'
  >     build fixed "$jitter" && run fixed --strict
  >   done
  > }

## Elections are scripted between faults that wait for events (all)

  $ slow
  $ build bad "$old_acks" && shrink test/leads-again --runs 6000 >log
  $ survives_jitter "$old_acks"
  FAILED: Committed on a Quorum was violated
  1 of 1 scenario as expected
  FAILED: Committed on a Quorum was violated
  1 of 1 scenario as expected

A fault whose event does not come is reported.

  $ build idle 's/^        campaign(raft);//' && run idle | sed -n '1p; $p'
  min.json: /faults/1 did not take effect, so this pass does not show a fix; replay the saved failure
  1 of 1 scenario as expected

## An election after the duration is scripted too (all)

  $ slow
  $ truncates='s/if (!has_entry(raft, index, header.term))/if (1)/'
  $ build bad "$truncates" && shrink test/churn --runs 3000 >log
  $ survives_jitter "$truncates"
  FAILED: Committed on a Quorum was violated
  1 of 1 scenario as expected
  FAILED: Committed on a Quorum was violated
  1 of 1 scenario as expected

## A file that depends on random numbers says so, and so does a run that misses (all)

  $ build bad "$twice" && build other "$twice; $shifted" && build fixed ''
  $ shrink test/churn --runs 60 --json | pick -o 'may depend.*|"needs_timing":true'
  may depend on the nodes' random numbers, so keep the saved failure too
  "needs_timing":true
  $ run other
  min.json: the nodes' timing has changed and the run missed the situation of the failure, so this pass does not show a fix; replay the saved failure
  1 of 1 scenario as expected
  $ run other --strict | pick '^FAILED'
  FAILED: a part of the scenario tested nothing, or not what it seems to (--strict)
  [1]
  $ run other --json | members id | pick missed
  "id":"missed"
  $ seed=$(sed -n 's/.*"seed": "\(.*\)",/\1/p' min.json)
  $ run other --seeds $seed..$((seed + 3)) >log; pick -o 'the run missed the situation' <log
  the run missed the situation
  $ run fixed --strict
  1 of 1 scenario as expected

Nothing can be compared with another seed, without a rule, or in a file of an earlier release.

  $ run fixed --seeds 1000..1000 | pick 'show a fix'
  min.json, in 1 run: the failure may depend on the nodes' random numbers, so this pass does not show a fix; replay the saved failure
  $ run fixed --strict --set needs_timing.rule=null
  min.json: the failure may depend on the nodes' random numbers, so this pass does not show a fix; replay the saved failure
  1 of 1 scenario as expected
  $ run other --strict --set needs_timing=null
  min.json: the failure may depend on the nodes' random numbers, so this pass does not show a fix; replay the saved failure
  1 of 1 scenario as expected

Shrinking it further removes the key.

  $ mv min.json first.json && shrink first.json --runs 3000 >log
  $ grep -c 'needs_timing\|random numbers' min.json log
  min.json:0
  log:0
  [1]

## A run that breaks the rule without harm has missed the failure (all)

  $ build bad 's/2 \* count >/2 * count >=/'
  $ scenario '"nodes": 4, "workload": {"clients": 0}, "needs_timing": {"rule": "majority_elects"},
  >   "expect": {"progress_within": "never"}, "faults": [{"at": "0s", "expire_timer": 1}]' >min.json
  $ run bad --set duration=50ms
  min.json: the run missed the failure, but step 12 still breaks the rule majority_elects, so this pass does not show a fix; replay the saved failure
  1 of 1 scenario as expected

## A test says that its shrunk file depends on random numbers (all)

  $ slow
  $ build bad 's/^    raft->term++;/&  if (rand() % 50 == 0) abort();/'
  $ raftsim test --node ./bad.so -j 1 --runs 8 --stop-after 1 | pick 'random numbers'
  1 shrunk file may depend on the nodes' random numbers; keep the saved one.
  [3]

## The manual's recipe for git bisect finds the bug among changes of jitter (all)

  $ slow
  $ command -v git make >/dev/null || exit 80
  $ sed -n '/^make -B my.so/,/^esac/p' ../tools/manual/failures.md >bisect.sh
  $ git init -q checkout && cp my_* checkout && cd checkout
  $ echo 'my.so: ; gcc -g -shared -fPIC my_raft.c my_node.o -o my.so' >Makefile
  $ commit() {
  >   sed -i "$2" my_raft.c && git add my_raft.c
  >   git -c user.name=a -c user.email=a@example.org commit -qm "$1"
  > }
  $ commit first '' && commit jitter "$shifted" && commit bug "$old_acks"
  $ commit jitter 's/>> 1/>> 2/' && commit jitter 's/>> 2/>> 3/'
  $ make -s && raftsim test --node ./my.so -j 1 --runs 60 --stop-after 1 >log
  [1]
  $ cp raftsim-failures/leads-again-*.json ../failure.json
  $ (git bisect start HEAD HEAD~4 && git bisect run sh ../bisect.sh) >log 2>&1
  $ git log -1 --format=%s bisect/bad
  bug
