units += {'sim_trace': files(
  'test_trace.c',
  'test_trace_hash.c',
)}
