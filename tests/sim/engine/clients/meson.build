units += {'sim_clients': files(
  'clients_harness.c',
  'test_client_story.c',
  'test_clients.c',
  'test_clients_history.c',
  'test_clients_judged.c',
  'test_clients_lasting.c',
  'test_clients_service.c',
  'test_clients_sessions.c',
  'test_clients_workload.c',
  'test_script_clients.c',
  'test_waits.c',
)}

slow_units += {'sim_clients': [
  'clients_judged/an_honest_map_is_linearizable',
  'clients_judged/long_runs_keep_few',
  'clients_judged/without_a_history_they_do_the_same',
]}
