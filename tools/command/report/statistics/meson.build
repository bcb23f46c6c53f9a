command_sources += files(
  'format.c',
  'plot.c',
  'rates.c',
  'statistics.c',
)
