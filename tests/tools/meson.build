units += {'tools': files(
  'pool_harness.c',
  'test_child.c',
  'test_json_write.c',
  'test_plan.c',
  'test_pool.c',
  'test_pool_limits.c',
  'test_program_child.c',
  'test_progress_bar.c',
  'test_ranges.c',
  'test_request.c',
  'test_start_from.c',
  'test_statistics.c',
)}
