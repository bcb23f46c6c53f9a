command_sources += files(
  'compose.c',
  'covering.c',
  'data.c',
  'tables.c',
)
