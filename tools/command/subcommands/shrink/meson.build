command_sources += files(
  'cmd_shrink.c',
  'help.c',
)
