command_sources += files(
  'axes.c',
  'baseline.c',
  'cmd_measure.c',
  'csv.c',
  'help.c',
  'json.c',
  'labels.c',
  'measure.c',
  'page.c',
  'screen.c',
)
