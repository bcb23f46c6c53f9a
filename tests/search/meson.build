# `raftsim test` finds known defects without a scenario that was chosen for them.
# The limits are in runs, so that no result depends on the machine's speed.

search_benchmark = [files('benchmark.py'), 'checkout=' + raftsim.full_path(),
  '--archive', sim_checkout.full_path(), '--seconds', 'inf']

# Generous, and enough for the required runs of each control.
cheap_search_runs = '500'

test('search_cheap', python,
  args: [search_benchmark,
    '--only', 'c,c-*,loyal-old-answer,lonely-leader*,builtin,commit-old-term,snapshot-clears-vote',
    '--runs', cheap_search_runs, '--require', '100'],
  depends: [raftsim, sim_checkout],
  suite: ['mutants', 'slower'],
  timeout: 1200,
)

search_excuses = [files('excuses.py'), raftsim]
if libdw.found() and host_machine.cpu_family() == 'x86_64' and not sanitizes
  test('search_excuses', python,
    args: [search_excuses, '--only', 'c-figure-8', '--old', 'stops,c-old-votes'],
    suite: ['mutants', 'slower'],
    timeout: 600,
  )

  test('search_all_excuses', python, args: search_excuses,
    suite: ['mutants_long', 'long'],
    timeout: 0,
  )
endif

# Their damage is hidden in one node, and the required runs have to show it.
hidden_defects = [
  'candidate-ignores-pre-vote',
  'change-before-joining',
  'failed-send-keeps-its-slot',
  'files-named-by-time',
  'fresh-snapshot-has-old-members',
  'install-keeps-applied-term',
  'log-dropped-before-state',
  'newcomer-gives-no-vote',
  'read-ids-begin-again',
  'rejects-before-snapshot',
  'snapshot-under-later-entry',
  'unrecorded-vote',
]

# These build Rafts in Go and in C++.
if has_native and has_cpp and find_program('go', required: false).found()
  test('search_hidden', python,
    args: [search_benchmark, '--only', ','.join(hidden_defects),
      '--runs', '70', '--require', '100'],
    depends: [raftsim, sim_checkout, native_programs],
    suite: ['mutants_long', 'long'],
    timeout: 0,
  )

  test('search_scenarios', cram,
    args: [transcripts, '--only', '(long)', files('benchmark.t')],
    depends: [raftsim, native_programs],
    suite: ['mutants_long', 'long'],
    timeout: 0,
  )
endif

test('search_mutants', python,
  args: [search_benchmark, '--only', ','.join(['builtin'] + mutants.keys()),
    '--runs', '10000', '--require', '95', '--reveal'],
  depends: [raftsim, sim_checkout],
  suite: ['mutants_long', 'long'],
  timeout: 0,
)

test('search_benchmark', cram,
  args: [transcripts, '--only', '(all)', files('benchmark.t')],
  depends: raftsim,
  suite: ['mutants', 'slower'],
  timeout: 600,
)
