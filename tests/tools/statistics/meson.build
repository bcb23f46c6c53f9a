tools_units += files(
  'test_statistics.c',
)
