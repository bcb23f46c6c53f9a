command_sources += files(
  'crash.c',
  'crash_report.c',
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
