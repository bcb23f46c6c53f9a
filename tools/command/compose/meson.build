command_sources += files(
  'compose.c',
  'covering.c',
  'tables.c',
)
