Mistakes in an adapter, whose library is correct. Each makes what a node says differ from what it has, so no report may mark a line
of the library without saying that the adapter may be the cause.

A row has a name, a scenario, and the mistake as a script for sed. The first doubt of each report is printed.

  $ raftsim init >/dev/null
  $ cat >restarts.json <<'END'
  > {"nodes": 3, "duration": "4s", "clients": 2, "snapshots": {"every": 20, "keep": 5}, "expect": {"progress_within": "3s"},
  >  "faults": [{"at": "1s", "crash": "a follower", "for": "500ms"}, {"at": "2s", "crash": "all", "for": "100ms"}]}
  > END
  $ try() { # ADAPTER [LIBRARY]
  >   while read -r name scenario script; do
  >     sed "$script" "$1" >wrong.c
  >     cc -g -w -shared -fPIC -I../tests/.. wrong.c "${@:2}" -o my.so
  >     raftsim explain "$scenario" --seed 1 --portable --rules --node ./my.so --json >report.json
  >     python3 -c 'import json, re, sys
  > report = json.load(open("report.json"))
  > found = report.get("diagnosis", {})
  > doubt = re.sub(r"\d+", "N", found.get("doubt", "")).split(". The adapter may be the cause")[0]
  > marks = "my_raft.c" in json.dumps(found.get("statement"))
  > print(sys.argv[1] + ":", doubt or ("MARKS THE LIBRARY" if marks else "no line"))' "$name"
  >   done
  > }
  $ example() { try my_node.c my_raft.c; }

## The disk is not loaded (all)

  $ example <<'END'
  > vote test/second-vote s/disk->hard_state.vote/0/
  > term restarts.json s/disk->hard_state.term/0/
  > log test/churn /raft_load/d
  > log-of-all restarts.json /raft_load/d
  > first-entry test/churn s/i = 0/i = 1/
  > last-entry test/churn s/i < disk/i + 1 < disk/
  > terms-of-entries test/churn s/entry->term/raft->term/
  > commands restarts.json s/entry->size/0/
  > END
  vote: Node N starts with term N and no vote, but its disk has term N and a vote for node N
  term: Node N starts with term N and a vote for node N, but its disk has term N and a vote for node N
  log: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  log-of-all: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  first-entry: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  last-entry: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  terms-of-entries: If node N campaigns right after its start, it says that its log ends with entry N of term N, but the log on its disk ends with entry N of term N
  commands: no line

## A summary is wrong (all)

  $ example <<'END'
  > swapped-position test/churn s/{m->log_term, m->log_index}/{m->log_index, m->log_term}/
  > next-index restarts.json s/m->log_index}/m->log_index + 1}/
  > current-term test/churn s/{m->log_term,/{m->term,/
  > no-position restarts.json /\.place =/d
  > term restarts.json s/= m->term/= m->log_term/
  > never-granted restarts.json /\.granted =/d
  > match restarts.json s/= m->log_index/& + 1/
  > low-match restarts.json s/= m->log_index/= m->log_index \/ 2/
  > entries restarts.json /\.n_entries =/d
  > commit restarts.json s/= m->commit_index/= 0/
  > kinds restarts.json s/kinds\[m->type\]/kinds[m->type ^ 2]/
  > kinds-by-cast restarts.json s/kinds\[m->type\]/m->type/
  > END
  swapped-position: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  next-index: The append_request of node N names entry N of term N, but its log has entry N of term N
  current-term: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  no-position: An append_request of node N ends at index N, but its receiver gets entry N from it
  term: Node N asks for votes in term N, but shows term N and a vote for node N
  never-granted: The first vote_response of node N refuses node N the vote, but its sender shows term N and a vote for node N
  match: The first append_response of node N acknowledges index N, but its saved log ends with entry N of term N
  low-match: The first append_response of node N acknowledges index N, but its saved log ends with entry N of term N
  entries: An append_request of node N ends at index N, but its receiver gets entry N from it
  commit: An append_request of node N has the commit index N, but that node shows N
  kinds: Node N sends its first append_request, but shows the role candidate
  kinds-by-cast: Node N sends its first vote_request, but shows the role follower

## inspect() is wrong (all)

  $ example <<'END'
  > role restarts.json s/roles\[raft->role\]/raft->role/
  > vote restarts.json s/raft->voted_for/raft->leader/
  > END
  role: Node N sends its first vote_request, but shows the role pre-candidate
  vote: Node N starts with term N and no vote, but its disk has term N and a vote for node N

## A test doubts the adapter also if it blames no step (all)

  $ sed -i 's/roles\[raft->role\]/raft->role/' my_node.c; cc -g -w -shared -fPIC -I../tests/.. my_*.c -o my.so
  $ doubt() { raftsim test --node ./my.so --runs 1 --no-shrink "$@" 2>&1 | unwrap | pick -o 'shows the role [a-z-]*'; }
  $ doubt; doubt -v
  shows the role pre-candidate
  shows the role pre-candidate
  [1]

## A call is not passed on as it came (all)

  $ cat >>my_raft.h <<'END'
  > #include "sim/library.h"
  > static void skip() {}
  > static void only_term(void *n, uint64_t t, uint32_t v) { sim_adapter_save_vote(n, t, 0); }
  > END
  $ example <<'END'
  > no-vote restarts.json s/sim_adapter_save_vote/(void *)skip/
  > only-term restarts.json s/sim_adapter_save_vote/only_term/
  > no-entry restarts.json s/sim_adapter_save_entry/(void *)skip/
  > END
  no-vote: In the first election, node N shows term N and a vote for node N, but its disk has term N and no vote
  only-term: In the first election, node N shows term N and a vote for node N, but its disk has term N and no vote
  no-entry: The first append_response of node N acknowledges index N, but its saved log is empty

## Snapshots are connected wrongly (all)

  $ try ../tests/nodes/snapshot_library.c <<'END'
  > not-loaded restarts.json /load_snapshot(server, &disk/d
  > not-restored restarts.json /sim_adapter_restore/d
  > not-saved restarts.json /save_snapshot(node, &sent/d
  > covered-entry restarts.json s/first_index + i >/&=/
  > position restarts.json s/\.place = snapshot->position/.place = {9, request.log_index}/
  > END
  not-loaded: Node N starts without restoring the snapshot on its disk
  not-restored: Node N starts without restoring the snapshot on its disk
  not-saved: Node N restores a snapshot that it has not saved
  covered-entry: The vote_request of node N names entry N of term N, but its log ends with entry N of term N
  position: The install_request of node N names entry N of term N, but its log has entry N of term N

A library that has not got its snapshot writes over the entries that the snapshot covers.

  $ echo '{"nodes": 1, "duration": "2s", "clients": 1, "snapshots": {"every": 20, "keep": 1000},
  >   "faults": [{"at": "1s", "crash": 1, "for": "100ms"}]}' >alone.json
  $ sed '/load_snapshot(server, &disk/d' ../tests/nodes/snapshot_library.c >wrong.c
  $ cc -shared -fPIC -I../tests/.. wrong.c -o my.so
  $ raftsim run alone.json --node ./my.so 2>&1 | pick '^FAILED'
  FAILED: a node went back behind its snapshot (--node ./my.so)
  [3]

## A crash outside of the nodes' code is raftsim's (all)

  $ unless_sanitized
  $ wild='sim_answers_send(\&node->answers, 1, "x", 1); node->answers.items->send.bytes = (void *)8;'
  $ sed "s/raft_timeout(.*/$wild/" my_node.c >wrong.c
  $ cc -w -shared -fPIC -I../tests/.. wrong.c my_raft.c -o my.so
  $ raftsim run restarts.json --node ./my.so 2>&1 | unwrap | pick -o 'raftsim itself crashed|This is a defect[^;]*'
  raftsim itself crashed
  This is a defect of raftsim, unless a node has returned an invalid pointer or corrupted memory
  [3]
