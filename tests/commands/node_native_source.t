The guilty statement of a native server that shows its state. raftsim drops a traced run whose hash
differs, so each line that is named also shows that tracing has not changed the run.

  $ [ -z "$(left_out platform)$(left_out native)$(left_out symbols)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/guilty .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ statement() { sed -E 's,/[^ ]*/,,; s/(step |[a-z]:)[0-9]+/\1N/; s/^ *> +[0-9]+/at/' | pick '^In step.*:$|^at |:N, in |^The rule$'; }
  $ guilty() { # WORDS [PROGRAM]
  >   sed "s#./server {node} {nodes}#./${2:-guilty} $1#" $native/with_state.json >mine.json
  >   raftsim explain idle.json --set nodes=1 --node mine.json | statement
  > }

`first_failure` tries seeds in turn, because the run of a seed differs between compilers and C libraries.

  $ first_failure() { # SETTINGS SCENARIO [OPTIONS]
  >   rm -rf saved; raftsim run "${@:2}" --portable --node $1 --seeds 1..50 --until-failure --failures saved &>/dev/null
  >   raftsim explain saved/*.json --node $1 | statement | pick '^at' | sed -n 1p
  > }

## A wrong change names its statement and the callers

  $ guilty truncate
  The rule
  In step N, node 1 deletes its log from index 3:
  guilty.c:N, in break_rule
  at state->count--;
  called from guilty.c:N, in main

## An entry that a restart loses is traced to where it was appended (all)

  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "faults": [{"at": "600ms", "crash": 1, "for": "10ms"}]' >idle.json
  $ guilty append
  The rule
  guilty.c:N, in append
  at state->count++;
  called from guilty.c:N, in break_rule
  called from guilty.c:N, in main

## So are a term and a commit index that go back (all)

  $ for kind in term commit; do guilty $kind | pick '^at'; done
  at state->term--;
  at commit--;

## The glue may wait for the lock of the change, or crash in the code before or after it (all)

  $ for trouble in locks before after; do guilty commit,$trouble | pick '^at'; done
  at commit--;
  at commit--;
  at commit--;

## No line is named if the change cannot be seen, although an earlier commit had the same value

  $ guilty commit,blind
  The rule

## Nor is one named without debug information

  $ strip -o stripped guilty; guilty commit stripped
  The rule

## The search gives up after too many instructions, and is not taken for a hang (all)

  $ RAFTSIM_STEP_SECONDS=2 guilty commit,late
  The rule

## A Raft in Rust, whose glue takes a mutex (all)

  $ command -v rustc >/dev/null || exit 80
  $ cp ../tests/nodes/native/rust/* .
  $ sed -i 's/ && last >= self.last()//' raft.rs; rustc --edition 2021 -A warnings -g main.rs -o raft
  $ first_failure raft.json test/partitions
  at self.vote = candidate;

## An optimized Raft in C++ with many threads (all)

  $ printf '#include "tests/nodes/native/%s.cc"\n' connection glue raft server storage >all.cc
  $ c++ -std=c++23 -O2 -g -pthread -I.. -I$native all.cc -o server
  $ finds() { sed '1a"environment": {"DEFECT": "'$1'"},' $native/with_state.json >mine.json; first_failure mine.json "${@:2}"; }
  $ finds figure_8 test/figure-8
  at commit = index;
  $ finds even_majority test/elections --set nodes=4
  at role = LEADER;

## A source that is newer than the server gets a warning (all)

  $ cp $native/guilty old && touch -d 1971-01-01 old
  $ guilty truncate old >/dev/null
  $ raftsim explain idle.json --set nodes=1 --node mine.json | unwrap | pick -o 'guilty.c is newer than [./]*old'
  guilty.c is newer than old
