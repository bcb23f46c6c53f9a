command_sources += files(
  'cmd_merge.c',
  'help.c',
)
