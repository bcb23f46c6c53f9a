units += {'sim_scenario': files(
  'test_keys.c',
  'test_misplaced.c',
  'test_ranges.c',
  'test_scenario.c',
  'test_scenario_expand.c',
  'test_scenario_members.c',
  'test_scenario_script.c',
  'test_spellings.c',
  'test_swarms.c',
)}
