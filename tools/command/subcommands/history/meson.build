# From the text of a history to its verdict; the fuzzer uses them too.
history_sources = files(
  'data.c',
  'events.c',
  'fields.c',
  'formats.c',
  'check.c',
  'log.c',
  'names.c',
  'notes.c',
  'number.c',
  'operations.c',
  'reason.c',
  'records.c',
  'settle.c',
  'spans.c',
  'tuples.c',
  'value.c',
  'verdict.c',
  'verdict_json.c',
)

command_sources += history_sources + files('cmd_check_history.c', 'help.c')
