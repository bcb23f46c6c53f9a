command_sources += files(
  'cmd_replay.c',
  'help.c',
  'search.c',
)
