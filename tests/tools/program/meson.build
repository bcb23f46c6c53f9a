tools_units += files(
  'test_error_line.c',
  'test_program_child.c',
  'test_program_log.c',
  'test_program_orders.c',
  'test_program_view.c',
  'view_harness.c',
)
