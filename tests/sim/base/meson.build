units += {'sim_base': files(
  'test_grid.c',
  'test_bisect.c',
  'test_columns.c',
  'test_intern.c',
  'test_json_pretty.c',
  'test_json_read.c',
  'test_table.c',
  'test_text.c',
  'test_utf8.c',
  'test_window.c',
)}
