units += {'sim_linux': files(
  'kernel_harness.c',
  'test_files.c',
  'test_names.c',
  'test_streams.c',
)}
