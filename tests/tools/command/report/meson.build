tools_units += files(
  'test_field_rows.c',
)
