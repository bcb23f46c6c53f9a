units += {'sim_expect': files(
  'test_expect.c',
  'test_expect_responses.c',
)}
