units += {'sim_rules': files(
  'test_rules.c',
  'test_states.c',
)}

slow_units += {'sim_rules': [
  'rules/messages_that_cannot_be_read_are_not_blamed',
  'rules/no_step_of_a_sound_run_is_a_violation',
]}
