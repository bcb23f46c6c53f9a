tools_units += files(
  'test_failure.c',
)
