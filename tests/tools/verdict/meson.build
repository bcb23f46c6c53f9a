tools_units += files(
  'test_causes.c',
)
