tools_units += files(
  'test_ranges.c',
)
