units += {'sim_history_formats': files(
  'test_formats.c',
  'test_values.c',
)}
