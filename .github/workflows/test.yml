name: test
on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *" # every night, also what takes long
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180 # every night, a server is tested for an hour
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          fetch-depth: 0 # the linters ask which files are new
          persist-credentials: false
      - run: .ci/run ${{ github.event_name == 'schedule' && '--long' || '' }}
