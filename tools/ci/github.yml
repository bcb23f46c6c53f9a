# Tests a project's own Raft on GitHub. Copy this file to .github/workflows/raftsim.yml,
# replace OWNER and REVISION (a commit of raftsim), and set the three variables.
name: raftsim
on: [push, pull_request]
permissions:
  contents: read
env:
  # The command that builds your Raft; "true" if there is nothing to build. It also
  # builds an earlier commit in another folder, so it must not install your Raft.
  RAFT_BUILD: cc -g -shared -fPIC -I/usr/include/raftsim adapter.c raft.c -o mine.so
  # The value of --node: the relative path of an adapter, a Go folder or my_node.py.
  RAFT_NODE: ./mine.so
  # 1000 runs suit an adapter. A Go folder or Python is slower: begin with "required".
  RAFT_RUNS: "1000"
jobs:
  raftsim:
    runs-on: ubuntu-24.04
    container: gcc:16
    steps:
      - uses: actions/checkout@v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      # The Go of this image is gccgo, which is too old, and would hide another one.
      - name: Prepare the image
        run: |
          rm -f /usr/local/bin/go /usr/local/bin/gofmt
          git config --global --add safe.directory "$PWD"
      - uses: OWNER/raftsim/tools/ci@REVISION
      # These two steps keep what Go has compiled. Other languages do not need them.
      - run: mkdir -p ~/.cache/go-build
      - uses: actions/cache@v6.1.0
        with:
          path: ~/.cache/go-build
          key: raftsim-go-${{ github.sha }}
          restore-keys: raftsim-go-
      # Only a failure that the target branch or the previous push lacks fails the job.
      - name: Build and test
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        run: |
          old=$(/usr/share/raftsim/tools/ci/build-base "$BASE" "$RAFT_BUILD" "$RAFT_NODE")
          sh -ec "$RAFT_BUILD"
          raftsim test --node "$RAFT_NODE" ${old:+--against "$old"} --runs "$RAFT_RUNS" \
            --stop-after 1 --no-shrink --start-from git \
            --json test.json --junit junit.xml --html raftsim-report
      - uses: actions/upload-artifact@v7.0.2
        if: always()
        with:
          name: raftsim
          path: |
            test.json
            junit.xml
            raftsim-report
            raftsim-failures
