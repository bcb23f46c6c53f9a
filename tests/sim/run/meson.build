units += {'sim_run': files(
  'test_double_check.c',
  'test_reclaim.c',
  'test_recording.c',
  'test_run_settings.c',
  'test_service.c',
  'test_simulation.c',
)}
