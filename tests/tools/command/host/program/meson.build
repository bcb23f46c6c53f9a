tools_units += files(
  'node_harness.c',
  'test_backlog.c',
  'test_calls.c',
  'test_child.c',
  'test_declare.c',
  'test_log.c',
  'test_output.c',
  'test_suspicion.c',
  'test_view.c',
  'test_view_assignments.c',
  'view_harness.c',
)
