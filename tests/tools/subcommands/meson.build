tools_units += files(
  'test_ranges.c',
  'test_statistics.c',
)
