units += {'sim_explain': files(
  'test_blame.c',
  'test_why.c',
)}
