command_sources += files(
  'cmd_check.c',
  'help.c',
  'server.c',
)
