command_sources += files(
  'child.c',
  'jobs_option.c',
  'pool.c',
  'worker.c',
)
