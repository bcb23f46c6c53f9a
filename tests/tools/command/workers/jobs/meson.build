tools_units += files(
  'test_plan.c',
  'test_start_from.c',
)
