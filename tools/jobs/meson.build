command_sources += files(
  'driver.c',
  'outcome.c',
  'plan.c',
  'progress.c',
)
