tools_units += files(
  'test_format.c',
  'test_plot.c',
  'test_rates.c',
  'test_statistics.c',
)
