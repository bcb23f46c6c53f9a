units += {'sim_explain': files(
  'test_why.c',
)}
