`raftsim test` gives each step of a few episodes each fault, and measures what it cannot see of a Raft.

  $ build() { # FOLDER SCRIPT
  >   mkdir "$1"; (cd "$1"; raftsim init >out; sed -i -e '1i#include <assert.h>' -e "$2" my_raft.c my_raft.h
  >   cc -g -D_GNU_SOURCE -shared -fPIC -I"$(raftsim --includedir)" my_raft.c my_node.c -o my.so)
  > }
  $ show() { python3 -c "import json; r = json.load(open('$1')); print($2)"; }

## The event "stepped" counts the steps of a node from a time on

  $ scenario '"workload": {"clients": 0}, "network": {"delay": "1ms"}, "faults": [
  >   {"when": {"stepped": 2, "number": 3, "since": "500ms"}, "pause": "it", "for": "1ms"}, {"at": "0s", "expire_timer": 1}]' >s.json
  $ raftsim run s.json --trace - | pick '^\[ *0\.[56][0-9]*\] +(2 +<-|.*pause)' | head -n 4 | squeeze | cut -d : -f 1
  [ 0.506931] 2 <- 1 append_request
  [ 0.556931] 2 <- 1 append_request
  [ 0.606931] 2 <- 1 append_request
  [ 0.606931] -- pause

## A rule with "since" strikes one message, of all that its links carry from then on

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "expire_timer": 1}],
  >   "network": {"delay": "1ms", "messages": [{"to": 1, "number": 3, "since": "500ms", "lost": true}]}' >s.json
  $ raftsim run s.json --trace - | pick '^\[ *0\.5[0-9]*\] +(1 +<-|.*lost)' | squeeze | cut -d : -f 1
  [ 0.507931] 1 <- 2 append_response
  [ 0.507931] 1 <- 3 append_response
  [ 0.556931] -- 2 -> 1 append_response lost
  [ 0.557931] 1 <- 3 append_response

The key has a limit, beyond which it is refused.

  $ since() { scenario '"network": {"messages": [{"number": 1, "since": "'$1'", "lost": true}]}' >s.json; }
  $ since 1h; raftsim check s.json >out 2>&1
  $ since 4294967297us; refused raftsim run s.json | pick -o 'is more than .*'
  is more than 3600s, the maximum here

## A pass says how many single faults it has tried, also from shards (all)

  $ slow
  $ build ok ''; tried() { unwrap | pick -o '(All|[0-9]+ of the) [0-9,]+ single faults of [0-9]+ episodes|PASSED'; }
  $ raftsim test --node ok/my.so --runs required | tried
  1 of the 796 single faults of 6 episodes
  PASSED
  $ raftsim test --node ok/my.so --runs 3100 2>/dev/null | tried
  All 796 single faults of 6 episodes
  PASSED
  $ for i in 1 2; do raftsim test --node ok/my.so --runs 100 --shard $i/2 --json $i.json >out 2>&1; done
  $ raftsim test --node ok/my.so --runs 100 --json whole.json >out 2>&1; raftsim merge 1.json 2.json --json merged.json | tried
  * of the 796 single faults of 6 episodes (glob)
  PASSED
  $ cmp whole.json merged.json

## The steps are those of the runs with a fault

No node has 128 steps in an episode, so the fault of the second run never strikes.

  $ sites() { raftsim run test/single-faults --portable --seed $1 --json --episode-sites 150ms | grep -o '"sites":[^]]*'; }
  $ for episode in $(seq 16); do diff <(sites $((160 + episode))) <(sites $((127 * 5 * 176 + episode))); done

## An episode that has not taken place is not counted

  $ episodes() { raftsim test --runs required "$@" 2>&1 | unwrap | pick -o 'faults of [0-9]+ episodes'; }
  $ episodes; episodes --set raft.election_timeout=1s..2s
  faults of 16 episodes
  faults of 13 episodes

With slow links, a leader begins each change of members, but does not finish it.

  $ episodes --set raft.election_timeout=1s..2s --set network.delay=110ms
  faults of 7 episodes

## A defect that needs one fault at one step is found, and its failure is an ordinary scenario (all)

This Raft fails if one of four voters campaigns while it has an uncommitted entry with a value that only the episodes write.

  $ slow
  $ fails='s/^    raft->role = CANDIDATE;/&\n    const struct raft_entry *newest = \&raft->log[raft->last_index];\
  >   assert(raft->config.n_servers != 4 || raft->last_index == raft->commit_index || !memmem(newest->command, newest->size, "some length", 11));/'
  $ check() { raftsim test --runs ${runs:-800} --stop-after 1 --no-shrink --json r.json --node "$@" 2>&1 | unwrap | pick -o 'Faults: While|PASSED|FAILED' | sort -u; }
  $ build ok ''; build old "$fails"; check old/my.so
  FAILED
  Faults: While
  [3]
  $ raftsim shrink raftsim-failures/single-faults-*.json --node old/my.so --runs 200 -o small.json >out 2>&1; raftsim run small.json --node old/my.so --json | without_list | members kind
  "kind":"killed by SIGABRT"
  [3]

All seeds of its scenario give the same run, so they are no evidence of a fix.

  $ python3 -c "import json, sys; print('rate' in json.load(open(sys.argv[1])))" raftsim-failures/single-faults-*.json
  False

A commit that changes the timing does not make it new.

  $ build same "$fails; s|rand() %|rand() / 7 %|"
  $ runs=$(show r.json "r['runs'] + 20"); check same/my.so --against old/my.so; check same/my.so --against ok/my.so
  PASSED
  FAILED
  Faults: While
  [3]

## Figure 8 gets a backlog that is larger than the Raft's batch (all)

Under sanitizers, a run with a batch of 1,000 can take so long that it would count as a hang.

  $ slow; [ -z "${SANITIZES-}" ] || export RAFTSIM_STEP_SECONDS=600
  $ any_term='s/if (raft->log\[index\].term == raft->term) {/if (1) {/'
  $ for size in $(effort 256 '256 1000'); do
  >   build $size "$any_term; s/MAX_ENTRIES 64/MAX_ENTRIES $size/"
  >   raftsim test --node $size/my.so --runs 1000 --stop-after 1 --no-shrink --json r.json >out 2>&1
  >   show r.json "r['verdict'], r['findings'][0]['check'], r['findings'][0]['scenario']"
  > done | uniq
  failed leader_completeness.new_leader_lacks_entry attacks/figure-8-in-batches

Release 1.3.0 wrote this baseline for the batch of 256, which only got a warning. It keeps the new runs out, and so stays green.

  $ raftsim test --node 256/my.so --runs 80 --no-shrink --baseline ../tests/released/baselines/warns-of-figure-8.json 2>&1 | pick -o '^(PASSED|FAILED)'
  PASSED

## The seeds of slow links go through the range of delays

  $ for seed in 1 2 3 4 5; do raftsim run test/slow-links --seed $seed | pick -o 'delay up to [0-9.]+ ms'; done
  delay up to 75 ms
  delay up to 37.5 ms
  delay up to 112.5 ms
  delay up to 18.75 ms
  delay up to 93.75 ms
