tools_units += files('test_grouping.c')
