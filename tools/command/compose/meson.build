command_sources += files(
  'compose.c',
  'covering.c',
  'data.c',
  'draw.c',
  'nemeses.c',
  'parts.c',
  'script.c',
  'tables.c',
)
