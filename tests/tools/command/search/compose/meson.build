tools_units += files(
  'test_compose.c',
  'test_data.c',
  'test_quiet.c',
  'test_seeds.c',
)
