command_sources += files(
  'adapt.c',
  'death.c',
  'draws.c',
  'guide.c',
  'key_path.c',
  'request.c',
  'runner.c',
  'settings.c',
  'smoke.c',
  'tail.c',
  'values.c',
  'without.c',
)
