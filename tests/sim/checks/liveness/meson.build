units += {'sim_liveness': files(
  'test_last_requests.c',
  'test_livelock.c',
  'test_promises.c',
  'test_quotas.c',
  'test_rest.c',
  'test_served.c',
  'test_succession.c',
)}
