tools_units += files(
  'test_request.c',
)
