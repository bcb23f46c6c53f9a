command_sources += files(
  'death.c',
  'draws.c',
  'guide.c',
  'request.c',
  'runner.c',
  'without.c',
)
