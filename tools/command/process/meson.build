command_sources += files(
  'child.c',
  'core.c',
  'task_pool.c',
  'jobs_option.c',
  'pool.c',
  'stopwatch.c',
  'tree.c',
  'worker.c',
)
