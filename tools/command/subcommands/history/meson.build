command_sources += files(
  'check.c',
  'cmd_check_history.c',
  'help.c',
  'reason.c',
  'verdict.c',
  'verdict_json.c',
)
