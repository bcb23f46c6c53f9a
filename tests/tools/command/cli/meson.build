tools_units += files(
  'test_json_write.c',
  'test_progress_bar.c',
)
