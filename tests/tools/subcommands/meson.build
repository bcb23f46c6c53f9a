tools_units += files(
  'test_causes.c',
  'test_ranges.c',
  'test_statistics.c',
)
