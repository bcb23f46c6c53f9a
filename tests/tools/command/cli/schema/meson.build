tools_units += files(
  'test_schema.c',
)
