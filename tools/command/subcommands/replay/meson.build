command_sources += files(
  'cmd_replay.c',
  'debug.c',
  'gdb.c',
  'help.c',
)
