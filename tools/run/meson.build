command_sources += files(
  'death.c',
  'draws.c',
  'guide.c',
  'repeat.c',
  'runner.c',
  'without.c',
)
