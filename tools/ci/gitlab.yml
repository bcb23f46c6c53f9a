# Tests a project's own Raft on GitLab. Copy this file to .gitlab-ci.yml, replace OWNER
# and REVISION (a commit of raftsim), and set the three RAFT_ variables.
raftsim:
  image: gcc:16
  variables:
    # The command that builds your Raft; "true" if there is nothing to build. It also
    # builds an earlier commit in another folder, so it must not install your Raft.
    RAFT_BUILD: cc -g -shared -fPIC -I/usr/include/raftsim adapter.c raft.c -o mine.so
    # The value of --node: the relative path of an adapter, a Go folder or my_node.py.
    RAFT_NODE: ./mine.so
    # 1000 runs suit an adapter. A Go folder or Python is slower: begin with "required".
    RAFT_RUNS: "1000"
    GIT_DEPTH: "0"
  # A branch with an open merge request is tested only as that request.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_PIPELINE_SOURCE != "push" || $CI_OPEN_MERGE_REQUESTS == null
  cache:
    key: raftsim
    paths: [.raftsim-cache]
    when: always
  before_script:
    # The Go of this image is gccgo, which is too old, and would hide another one.
    - rm -f /usr/local/bin/go /usr/local/bin/gofmt
    - apt-get update
    - apt-get install -y --no-install-recommends ca-certificates git
    - git clone https://github.com/OWNER/raftsim /tmp/raftsim
    - git -C /tmp/raftsim checkout REVISION
    - /tmp/raftsim/tools/install --cache .raftsim-cache /usr
    - git config --global --add safe.directory "$CI_PROJECT_DIR"
    # The cache also keeps what Go has compiled.
    - export GOCACHE="$CI_PROJECT_DIR/.raftsim-cache/go-build"
  script:
    # Only a failure that the target branch or the previous push lacks fails the job.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-$CI_COMMIT_BEFORE_SHA}}
    - old=$(/usr/share/raftsim/tools/ci/build-base "$base" "$RAFT_BUILD" "$RAFT_NODE")
    - sh -ec "$RAFT_BUILD"
    - raftsim test --node "$RAFT_NODE" ${old:+--against "$old"} --runs "$RAFT_RUNS"
      --stop-after 1 --no-shrink --start-from git
      --json test.json --junit junit.xml --html raftsim-report
  artifacts:
    when: always
    paths: [test.json, junit.xml, raftsim-report, raftsim-failures]
    reports:
      junit: junit.xml
