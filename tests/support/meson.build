# What the tests of several modules share.
support_sources = files(
  'broken_answers.c',
  'broken_clients.c',
  'broken_contract.c',
  'broken_logs.c',
  'broken_members.c',
  'broken_node.c',
  'broken_run.c',
  'broken_snapshots.c',
  'broken_votes.c',
  'ruler_node.c',
  'sim_harness.c',
  'why_harness.c',
)

# Under sanitizers a process takes 50 ms to start: see the file.
runner = []
if sanitizes
  runner += static_library('fork_runner', 'fork_runner.c', dependencies: criterion)
  test('fork_runner', find_program('made_to_fail.sh'),
    args: executable('made_to_fail', 'made_to_fail.c',
      link_whole: runner, dependencies: criterion),
    suite: 'unit',
    workdir: source,
  )
endif

support = declare_dependency(
  link_with: static_library('support', support_sources,
    dependencies: [builtin, sim, raft, criterion]),
  link_whole: runner,
  dependencies: [builtin, sim, raft, cjson, criterion],
)

test('runners', cram, args: [transcripts, files('runners.t')],
  depends: raftsim,
  suite: ['commands', 'slower', 'counts'],
)
