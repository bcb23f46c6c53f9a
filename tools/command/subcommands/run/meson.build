command_sources += files(
  'cmd_run.c',
  'help.c',
  'run_demands.c',
  'run_isolated.c',
  'run_print.c',
  'run_scenario.c',
  'run_seeds.c',
)
