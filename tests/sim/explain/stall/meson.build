units += {'sim_stall': files(
  'diagnosis_cases.c',
  'test_symptoms.c',
  'test_causes.c',
  'test_stall.c',
)}
