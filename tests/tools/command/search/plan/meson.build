tools_units += files(
  'plans.c',
  'test_attacks.c',
  'test_omissions.c',
  'test_pace.c',
  'test_schedule.c',
  'test_verdict.c',
)
