tools_units += files(
  'test_names.c',
)
