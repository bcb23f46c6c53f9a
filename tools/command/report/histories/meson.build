command_sources += files(
  'check.c',
  'reason.c',
  'verdict.c',
  'verdict_json.c',
)
