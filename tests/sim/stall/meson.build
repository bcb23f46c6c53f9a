units += {'sim_stall': files(
  'tales.c',
  'test_missed.c',
  'test_missed_causes.c',
  'test_stall.c',
)}
