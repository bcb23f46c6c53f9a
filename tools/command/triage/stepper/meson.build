command_sources += files(
  'checkpoint.c',
  'effect.c',
  'origin.c',
  'owners.c',
  'processor.c',
  'rerun.c',
  'statements.c',
)
