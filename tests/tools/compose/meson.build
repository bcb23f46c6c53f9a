tools_units += files(
  'test_compose.c',
)
