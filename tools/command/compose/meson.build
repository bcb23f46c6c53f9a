command_sources += files(
  'compose.c',
  'covering.c',
  'data.c',
  'draw.c',
  'nemeses.c',
  'parts.c',
  'quiet.c',
  'quiet_tables.c',
  'script.c',
  'tables.c',
)
