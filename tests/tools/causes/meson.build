tools_units += files('test_decision.c', 'test_grouping.c')
