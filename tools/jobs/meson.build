command_sources += files(
  'run_line.c',
  'workers.c',
)
