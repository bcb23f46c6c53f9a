units += {'sim_random': files(
  'test_distribution.c',
  'test_prng.c',
)}
