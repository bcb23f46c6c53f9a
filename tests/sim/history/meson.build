units += {'sim_history': files(
  'test_appends.c',
  'test_linearizability.c',
  'test_linearizability_online.c',
)}
