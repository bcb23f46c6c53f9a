Release 1.1.0 had no rule for a wrong position in a request, and blamed another step or none. So a failure that no entry
of its baselines names may still be old. The files in baselines/ that these cases use are from that release.

  $ [ "$(uname -m)" = x86_64 ] && [ -z "$(left_out symbols)" ] || exit 80
  $ released=../tests/released
  $ change() { # SCRIPT...: builds the example of 1.1.0 with these changes
  >   cp $released/ad474e2a/adapter/my_* .
  >   for script; do sed -i "$script" my_*; done
  >   cc -g -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o my.so
  > }
  $ check() { raftsim test --node ./my.so --runs required --no-shrink -j 1 --baseline "$@" 2>&1; }
  $ verdict() { check "$@" | pick -o '^(PASSED|FAILED|UNDECIDED)'; }
  $ misstates='s/log_term = raft->log\[last\].term/log_term = raft->term/'
  $ any_log='s/^        is_up_to_date(raft, request)) {/(is_up_to_date(raft, request) || request->log_index >= raft->last_index)) {/'

## A failure that no entry names is undecided, until an update (all)

  $ change "$misstates"; cp $released/baselines/misstates.json b.json
  $ check b.json --json r.json | unwrap | pick -o 'run this command with --update-baseline|UNDECIDED'
  run this command with --update-baseline
  UNDECIDED
  [1]
  $ raftsim merge r.json --baseline b.json --update-baseline &>out; raftsim merge r.json --baseline b.json | pick -o '^PASSED'
  PASSED

## After an update, a new defect fails although an old one was fixed before it (all)

The old entry has a run among the follow-ups, which a correct Raft does not get.

  $ change; cp $released/baselines/any-log.json b.json
  $ verdict b.json --runs 100 --update-baseline
  PASSED
  $ change "$misstates"; verdict b.json --runs 40
  FAILED
  [1]

## An entry for a voter's defect does not accept a candidate's (all)

  $ change "$any_log"; verdict $released/baselines/any-log.json
  PASSED
  $ change "$any_log" "$misstates"; verdict $released/baselines/any-log.json --runs 40
  UNDECIDED
  [1]

## An entry that blames the receiver of a wrong position does not accept its sender (all)

This adapter describes each request for votes with index 0.

  $ change 's/{m->log_term, m->log_index}/{m->log_term, m->type == 0 ? 0 : m->log_index}/'
  $ check $released/baselines/wrong-summary.json --rules --runs 3 --json r.json >out
  [1]
  $ python3 -c "import json; r = json.load(open('r.json')); print(r['verdict'], sorted({f['standing'] for f in r['findings']}))"
  undecided ['known', 'unconfirmed']
