command_sources += files(
  'cmd_compare.c',
  'compare.c',
  'table.c',
)
