command_sources += files(
  'again.c',
  'cmd_hunt.c',
  'control.c',
  'corpus.c',
  'figures.c',
  'grounds.c',
  'help.c',
  'hunt.c',
  'jobs.c',
  'scenarios.c',
  'summary.c',
  'table.c',
)
