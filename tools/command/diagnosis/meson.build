command_sources += files(
  'diagnosis.c',
  'json.c',
  'notes.c',
  'printed.c',
  'renames.c',
  'source.c',
  'statement.c',
  'text.c',
  'threads.c',
  'tracing.c',
)
