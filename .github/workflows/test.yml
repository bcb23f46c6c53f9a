name: test
on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *" # every night, also what takes long
permissions:
  contents: read
env:
  TIER: ${{ github.event_name == 'schedule' && '--long' || '--all' }}
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: .ci/stages "$TIER" >>"$GITHUB_OUTPUT"
  stage:
    needs: list
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    runs-on: ubuntu-24.04
    container:
      image: gcc:16
      options: --init --privileged # some tests make namespaces and trace processes
    timeout-minutes: 180 # every night, a server is tested for an hour
    steps:
      - uses: actions/checkout@v7.0.1
        with:
          fetch-depth: 0 # the linters ask which files are new
          persist-credentials: false
      - run: .ci/prepare-image
      # Debian's own Node.js and CMake are too old.
      - uses: actions/setup-node@v7.2.0
        with:
          node-version: 26
      - uses: lukka/get-cmake@v4.5.2
        with:
          cmakeVersion: "~4.4.0"
      - uses: mamba-org/setup-micromamba@v3.2.1
      # A case leaves itself out if a package is missing, so each job gets all of CI's.
      - run: .ci/run --set-up
      - run: .ci/run "$TIER" ${{ matrix.stage }}
  # A rule that protects a branch can require this one job.
  test:
    needs: stage
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - if: needs.stage.result != 'success'
        run: exit 1
