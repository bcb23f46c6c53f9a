command_sources += files(
  'cmd_replay.c',
  'rule_test.c',
  'help.c',
)
