The native kit's examples in Rust, Node.js and Java. Each has glue of at most 20 lines.

  $ example() { command -v "$2" >/dev/null || exit 80; cp -r "../tests/nodes/native/$1/." .; }
  $ run() { raftsim run --details "test/$1" --portable --set nodes=3 --node raft.json "${@:2}" 2>/dev/null; }
  $ passes() { # twice with one hash, and then with disks that fail
  >     [ "$(cat [Gg]lue.* | wc -l)" -le 20 ] || unexpected "the glue is too long"
  >     run crashes --double-check 1 | pick -o '^AS EXPECTED|^holds (Election|Log M|Committed)' | unwrap
  >     for scenario in churn files; do run $scenario | tail -n 1; done
  > }

## Rust

In `churn`, its election timeout expires while it waits for the disk, and so has no timer.

  $ example rust rustc
  $ rustc --edition 2021 -O main.rs -o raft
  $ passes
  holds Election holds Log M holds Committed AS EXPECTED
  AS EXPECTED (--node raft.json)
  AS EXPECTED (--node raft.json)

## Node.js

  $ example node node
  $ passes
  holds Election holds Log M holds Committed AS EXPECTED
  AS EXPECTED (--node raft.json)
  AS EXPECTED (--node raft.json)

## Java

  $ example java javac
  $ javac -d classes *.java && jar cfe raft.jar Main -C classes .
  $ passes
  holds Election holds Log M holds Committed AS EXPECTED
  AS EXPECTED (--node raft.json)
  AS EXPECTED (--node raft.json)
