command_sources += files(
  'pool.c',
  'worker.c',
)
