units += {'sim_explain': files(
  'test_blame.c',
  'test_truth.c',
  'test_why.c',
)}
