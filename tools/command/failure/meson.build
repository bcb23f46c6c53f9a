command_sources += files(
  'artifact.c',
  'artifact_write.c',
  'duplicates.c',
  'failed_run.c',
  'failure.c',
  'failure_text.c',
  'inevitability.c',
  'isolation.c',
  'replay.c',
  'replay_state.c',
  'root_cause.c',
  'subject.c',
)
