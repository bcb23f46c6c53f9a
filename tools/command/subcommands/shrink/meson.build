command_sources += files(
  'cmd_shrink.c',
  'control.c',
  'help.c',
)
