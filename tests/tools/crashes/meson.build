tools_units += files(
  'test_error_line.c',
  'test_traceback.c',
)
