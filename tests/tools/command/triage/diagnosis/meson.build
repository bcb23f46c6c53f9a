tools_units += files(
  'test_diagnosis.c',
)
