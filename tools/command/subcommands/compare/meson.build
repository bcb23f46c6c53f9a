command_sources += files(
  'cmd_compare.c',
  'compare.c',
  'help.c',
  'table.c',
)
