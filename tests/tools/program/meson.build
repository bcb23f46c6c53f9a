tools_units += files(
  'test_error_line.c',
  'test_child.c',
  'test_log.c',
  'test_view_assignments.c',
  'test_view.c',
  'view_harness.c',
)
