tools_units += files(
  'test_server_file.c',
)
