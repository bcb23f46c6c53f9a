command_sources += files(
  'compose.c',
  'tables.c',
)
