# Tests a project's own Raft on GitLab. Copy this file to .gitlab-ci.yml, replace OWNER
# and REVISION (a commit of raftsim), and set the two variables.
raftsim:
  image: debian:12
  variables:
    # The command that builds your Raft; "true" if there is nothing to build.
    RAFT_BUILD: cc -g -shared -fPIC -I/usr/include/raftsim adapter.c raft.c -o mine.so
    # Anything that --node takes: an adapter, a folder of Go code, or my_node.py.
    RAFT_NODE: ./mine.so
  cache:
    key: raftsim
    paths: [.raftsim-cache]
    when: always
  before_script:
    - apt-get update
    - apt-get install -y --no-install-recommends ca-certificates git
    - git clone https://github.com/OWNER/raftsim /tmp/raftsim
    - git -C /tmp/raftsim checkout REVISION
    - /tmp/raftsim/tools/install --cache .raftsim-cache /usr
    - git config --global --add safe.directory "$CI_PROJECT_DIR"
    # The cache also keeps what Go has compiled.
    - export GOCACHE="$CI_PROJECT_DIR/.raftsim-cache/go-build"
  script:
    - sh -ec "$RAFT_BUILD"
    - raftsim test --node "$RAFT_NODE"
      --start-from git --json test.json --junit junit.xml --html raftsim-report
  artifacts:
    when: always
    paths: [test.json, junit.xml, raftsim-report, raftsim-failures]
    reports:
      junit: junit.xml
