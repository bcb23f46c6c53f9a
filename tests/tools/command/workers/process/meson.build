tools_units += files(
  'pool_harness.c',
  'test_affinity.c',
  'test_child.c',
  'test_pool.c',
  'test_pool_limits.c',
  'test_stopwatch.c',
  'test_task_pool.c',
)
