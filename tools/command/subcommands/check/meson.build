command_sources += files(
  'check_remarks.c',
  'cmd_check.c',
  'help.c',
)
