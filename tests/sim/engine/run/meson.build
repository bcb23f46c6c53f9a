units += {'sim_run': files(
  'test_double_check.c',
  'test_reclaim.c',
  'test_recording.c',
  'test_run_settings.c',
  'test_service.c',
  'test_simulation.c',
)}

slow_units += {'sim_run': [
  'recording/a_long_run_is_read',
  'recording/is_followed_without_the_seed',
  'simulation/time_that_stands_still_is_found',
]}
