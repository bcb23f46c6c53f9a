command_sources += files(
  'adapt.c',
  'death.c',
  'draws.c',
  'guide.c',
  'request.c',
  'runner.c',
  'without.c',
)
