command_sources += files(
  'build_name.c',
  'consent.c',
  'gcov.c',
  'line_counters.c',
  'node.c',
  'server_copy.c',
)
