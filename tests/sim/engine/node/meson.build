units += {'sim_node': files(
  'test_answers.c',
  'test_configuration.c',
  'test_hidden.c',
  'test_node_type.c',
)}
