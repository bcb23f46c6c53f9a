command_sources += files(
  'cmd_test.c',
  'evidence.c',
  'help.c',
  'json.c',
  'junit.c',
  'screen.c',
  'search.c',
  'topics.c',
  'verdict.c',
)
