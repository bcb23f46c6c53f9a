command_sources += files(
  'driver.c',
  'examination.c',
  'outcome.c',
  'plan.c',
  'plan_options.c',
  'progress.c',
  'shards.c',
  'start_from.c',
  'subcommand.c',
)
