command_sources += files(
  'affinity.c',
  'child.c',
  'jobs_option.c',
  'pool.c',
  'stopwatch.c',
  'task_pool.c',
  'tree.c',
)
