units += {'sim_linearizability': files(
  'test_appends.c',
  'test_linearizability.c',
  'test_linearizability_online.c',
)}

slow_units += {'sim_linearizability': [
  'linearizability/agrees_with_all_orders',
  'linearizability/refuses_one_wrong_result',
  'linearizability_online/keeps_few',
]}
