tools_units += files(
  'test_failure.c',
  'test_migrate.c',
  'test_replay_state.c',
)
