State that does not heal: keys that are written once, appends and deletes. What the check makes of each answer is
tested in tests/sim/engine/clients/test_clients_lasting.c.

  $ cp ../tests/python/*_raft.py ../tests/python/compacting.py .
  $ sed '/def append/,+5d' compacting.py >plain.py
  $ found='[Tt]he (append of|value) v[0-9]+ [a-z ]*|read no value|AS EXPECTED'
  $ run() { raftsim run "$@" 2>&1 | unnamed >out; unwrap <out | pick -o "$found" | sed 's/v[0-9][0-9]*/vN/; s/^The/the/' | sort -u; }
  $ calm() { scenario '"workload": {"clients": 2, "rate": "40/s", "keys": 1, "operations": {"set": 3, "read": 1}}' >calm.json; }
  $ calls() { sed -n 's/.*client [0-9]* \(appended\|deleted\|wrote\) .*/\1/p' trace | sort -u | xargs; }

## The last reads find a write that a snapshot lacks, also if the service only writes and reads (all)

  $ scenario '"workload": {"clients": 1, "rate": "30/s", "stop": "200ms", "operations": {"set": 1}, "once": "100%"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "400ms", "compact": "all"}, {"at": "450ms", "crash": "all", "for": "1ms"}],
  >   "expect": {"progress_within": "5s"}' >once.json
  $ run once.json --node ./plain.py
  AS EXPECTED
  $ DEFECT=image_lags run once.json --node ./plain.py
  read no value

## A script appends and deletes, and a node that installs a snapshot has to lead (all)

  $ scenario '"workload": {"clients": 0}, "expect": {"despite_faults": true, "progress_within": "5s"}, "faults": [
  >   {"at": "0s", "expire_timer": 1}, {"at": "50ms", "propose": {"to": 1, "key": "gone"}},
  >   {"at": "200ms", "compact": 3}, {"at": "210ms", "cut": {"from": 1, "to": 3}, "for": "100ms"},
  >   {"at": "220ms", "propose": {"to": 1, "key": "gone", "as": "delete"}},
  >   {"at": "250ms", "propose": {"to": 1, "key": "list", "as": "append"}}, {"at": "300ms", "compact": 1},
  >   {"at": "310ms", "isolate": 2, "for": "650ms"}, {"at": "800ms", "propose": {"to": 1, "key": "k"}},
  >   {"at": "950ms", "crash": 1}]' >install.json
  $ run install.json --node ./compacting.py --trace trace.jsonl --trace-format jsonl
  AS EXPECTED
  $ raftsim check-history trace.jsonl >/dev/null
  $ DEFECT=restore_merges run install.json --node ./compacting.py
  the value vN came back after it was deleted

The label of a snapshot is too early, and all nodes restart.

  $ scenario '"workload": {"clients": 2, "rate": "100/s", "stop": "300ms", "operations": {"set": 1}, "appends": "100%"},
  >   "faults": [{"at": "0s", "expire_timer": 1}, {"at": "400ms", "compact": "all"}, {"at": "450ms", "crash": "all", "for": "1ms"}],
  >   "expect": {"progress_within": "5s"}' >twice.json
  $ DEFECT=labelled_early raftsim explain twice.json --node ./compacting.py 2>&1 | unwrap | pick -o 'The append of v[0-9]+ [a-z ]*twice|The rule [^.(]*[a-z]' | sed 's/v[0-9][0-9]*/vN/' | uniq
  The append of vN was applied twice
  The rule A call takes effect at most once

A value is only for a plain write.

  $ sed 's/"as": "append"/&, "value": "x"/' install.json >both.json; refused raftsim check both.json | unwrap | pick -o 'with "as".* out'
  with "as", a write has a random value or none; leave "value" and "compare" out

## Each node has to lead, and all keys are read from it (all)

  $ state() { raftsim run test/recovered-state --portable --node ./compacting.py 2>&1 | unnamed | pick '^(FAILED|AS EXPECTED)'; }
  $ state; for node in 1 2 3; do DEFECT=one_forgets FORGETFUL=$node state; done
  AS EXPECTED
  FAILED: Linearizability was violated
  FAILED: Linearizability was violated
  FAILED: Linearizability was violated
  [1]

Such a read names no key, and needs a service.

  $ all_keys() { scenario '"faults": [{"at": "500ms", "read": {"to": 1, "all_keys": true'"$1"'}}]' >all.json; }
  $ all_keys ', "key": "k"'; refused raftsim check all.json | unwrap | pick -o 'with "all_keys".* out'
  with "all_keys", each key has a client of its own; leave "key" and "client" out
  $ all_keys; raftsim run all.json | pick -o '^NOT TESTED: the scenario needs service'
  NOT TESTED: the scenario needs service
  [1]

## A service gets the calls that it has, and the verdict names the others (all)

  $ calm; run calm.json --node ./compacting.py --trace trace; calls
  AS EXPECTED
  appended deleted wrote

A helper of the user's own is not called, although it has such a name.

  $ sed 's/def append(self, key, value)/def append(self, entry)/' compacting.py >helper.py
  $ run calm.json --node ./helper.py --trace trace; calls
  AS EXPECTED
  deleted wrote
  $ raftsim test --node ./helper.py --runs 1 -j 1 -qv 2>&1 | unwrap | pick -o 'Not tested: [^.]*'
  Not tested: appends
  [1]

Nor is one that the file uses itself.

  $ sed 's/^    def start(self):/&\n        self.forget = self.delete/' compacting.py >helper.py
  $ run calm.json --node ./helper.py --trace trace; calls
  AS EXPECTED
  appended wrote

## A call that never works is a mistake in the file (all)

  $ sed 's/return self.write(key, "")/return False/' compacting.py >deaf.py
  $ calm; sed -i 's/"1s"/"4s"/' calm.json; refused raftsim run calm.json --node ./deaf.py | unwrap | pick -o 'writes work[^.]*'
  writes work, but no delete has been answered with OK

## One scenario of the floor finds each defect of a snapshot (all)

  $ floor() { run ../scenarios/test/installed-state.json --portable --seed 1 --node "$@"; }
  $ floor ./compacting.py
  AS EXPECTED
  $ DEFECT=image_lags floor ./plain.py
  read no value
  $ DEFECT=restore_merges floor ./compacting.py
  the value vN came back after it was deleted
  $ DEFECT=labelled_early floor ./compacting.py
  the append of vN was applied twice

## A black box has them as requests, also through glue and with short commands

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native; ln -s $native/server $native/service .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ sed 's#"read":#"append": {"request": "PUT /keys/{key}", "body": "+{value}"}, "delete": {"request": "PUT /keys/{key}"}, &#' \
  >   $native/black_box.json >box.json
  $ calm; run calm.json --node box.json --trace trace; calls; grep -q 'read v[0-9]*+v' trace
  AS EXPECTED
  appended deleted wrote
  $ echo '{"command": "./service {node} {nodes}", "election_timeout_ms": [150, 300], "addresses": ["127.0.0.1:{7000+node}"],
  >   "max_command_length": 24, "client": {"protocol": "glue", "append": {}, "delete": {}}}' >glue.json
  $ run calm.json --node glue.json --trace trace; calls; grep -q 'read v[0-9]*+v' trace
  AS EXPECTED
  appended deleted wrote
  $ sed -i 's/+{value}/+/' box.json; refused raftsim run calm.json --node box.json | pick -o '/client.*'
  /client/append: the request lacks {value}
