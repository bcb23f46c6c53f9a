units += {'sim_run': files(
  'test_double_check.c',
  'test_expect.c',
  'test_expect_answers.c',
  'test_last_requests.c',
  'test_promises.c',
  'test_reclaim.c',
  'test_recording.c',
  'test_run_settings.c',
  'test_served.c',
  'test_service.c',
  'test_simulation.c',
)}
