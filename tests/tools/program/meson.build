tools_units += files(
  'test_error_line.c',
  'test_program_child.c',
  'test_program_log.c',
  'test_view_assignments.c',
  'test_program_view.c',
  'view_harness.c',
)
