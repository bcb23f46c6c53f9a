units += {'sim_coverage': files(
  'situation_harness.c',
  'test_situations.c',
  'test_situations_elections.c',
  'test_situations_members.c',
  'test_situations_replication.c',
  'test_situations_requests.c',
  'test_situations_snapshots.c',
  'test_situations_storage.c',
)}
