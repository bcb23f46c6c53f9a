command_sources += files(
  'affinity.c',
  'child.c',
  'crash_record.c',
  'jobs_option.c',
  'pool.c',
  'stopwatch.c',
  'task_pool.c',
  'tree.c',
  'watchdog.c',
)
