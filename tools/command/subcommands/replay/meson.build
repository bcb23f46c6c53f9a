command_sources += files(
  'cmd_replay.c',
  'debug.c',
  'help.c',
)
