command_sources += files(
  'format.c',
  'plot.c',
  'statistics.c',
)
