tools_units += files(
  'shrink_harness.c',
  'test_edits.c',
  'test_shrink.c',
)
