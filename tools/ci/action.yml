name: Install raftsim
description: Builds the command raftsim at this action's revision, or takes it from the
  cache, and installs it below /usr. The job has to have GCC 16 or later.
runs:
  using: composite
  steps:
    - id: build
      shell: sh
      run: echo "key=$("$GITHUB_ACTION_PATH/../install" --key /usr)" >>"$GITHUB_OUTPUT"
    - uses: actions/cache@v6.1.0
      with:
        path: ${{ runner.temp }}/raftsim
        key: ${{ steps.build.outputs.key }}
    - shell: sh
      run: |
        "$GITHUB_ACTION_PATH/../install" --cache "$RUNNER_TEMP/raftsim" /usr
