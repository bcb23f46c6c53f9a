command_sources += files(
  'alike.c',
  'artifact.c',
  'artifact_write.c',
  'decided.c',
  'died.c',
  'failed_run.c',
  'failure.c',
  'failure_text.c',
  'guilt.c',
  'replay.c',
  'replay_state.c',
  'subject.c',
)
