command_sources += files(
  'consent.c',
  'gcov.c',
  'line_counters.c',
  'node.c',
  'server_copy.c',
)
