command_sources += files(
  'alike.c',
  'artifact.c',
  'artifact_write.c',
  'decided.c',
  'died.c',
  'failure.c',
  'replay.c',
  'subject.c',
)
