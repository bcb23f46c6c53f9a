units += {'sim_why': files(
  'test_blame.c',
  'test_named.c',
  'test_truth.c',
  'test_why.c',
)}
