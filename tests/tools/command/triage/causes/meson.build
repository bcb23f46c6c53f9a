tools_units += files('test_baseline.c', 'test_decision.c', 'test_grouping.c')
