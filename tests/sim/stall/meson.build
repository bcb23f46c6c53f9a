units += {'sim_stall': files(
  'diagnosis_cases.c',
  'test_symptoms.c',
  'test_causes.c',
  'test_report.c',
  'test_stall.c',
)}

slow_units += {'sim_stall': [
  'missed/a_needless_election_and_a_vain_transfer_are_reported',
  'missed/a_setting_that_is_in_the_way_is_named',
]}
