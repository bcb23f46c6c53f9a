units += {'sim_model': files(
  'kv_harness.c',
  'test_archive.c',
  'test_kv.c',
  'test_kv_answers.c',
  'test_kv_command.c',
  'test_kv_image.c',
  'test_log_tree.c',
  'test_log_tree_reclaim.c',
  'test_memberships.c',
)}
