# Tests a project's own Raft on GitHub. Copy this file to .github/workflows/raftsim.yml,
# replace OWNER and REVISION (a commit of raftsim), and set the two variables.
name: raftsim
on: [push, pull_request]
permissions:
  contents: read
env:
  # The command that builds your Raft; "true" if there is nothing to build.
  RAFT_BUILD: cc -g -shared -fPIC -I/usr/include/raftsim adapter.c raft.c -o mine.so
  # Anything that --node takes: an adapter, a folder of Go code, or my_node.py.
  RAFT_NODE: ./mine.so
jobs:
  raftsim:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      - uses: OWNER/raftsim/tools/ci@REVISION
      # These two steps keep what Go has compiled. Other languages do not need them.
      - run: mkdir -p ~/.cache/go-build
      - uses: actions/cache@v5.0.3
        with:
          path: ~/.cache/go-build
          key: raftsim-go-${{ github.sha }}
          restore-keys: raftsim-go-
      - run: sh -ec "$RAFT_BUILD"
      - run: raftsim test --node "$RAFT_NODE"
          --start-from git --json test.json --junit junit.xml --html raftsim-report
      - uses: actions/upload-artifact@v6.0.0
        if: always()
        with:
          name: raftsim
          path: |
            test.json
            junit.xml
            raftsim-report
            raftsim-failures
