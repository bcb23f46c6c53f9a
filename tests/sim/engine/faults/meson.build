units += {'sim_faults': files(
  'test_asks.c',
  'test_events.c',
  'test_faults.c',
  'test_injector.c',
  'test_nemeses.c',
  'test_operator.c',
  'test_targets.c',
  'test_trigger.c',
)}
