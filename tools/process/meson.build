command_sources += files(
  'jobs_option.c',
  'pool.c',
  'worker.c',
)
