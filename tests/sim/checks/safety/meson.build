units += {'sim_safety': files(
  'checker_harness.c',
  'test_broken_nodes.c',
  'test_checker.c',
  'test_checker_commit.c',
  'test_checker_disk.c',
  'test_checker_leader.c',
  'test_checker_log.c',
  'test_checker_members.c',
  'test_checker_quorum.c',
  'test_checker_reclaim.c',
  'test_checker_requests.c',
  'test_checker_sessions.c',
  'test_checker_snapshot.c',
  'test_checks.c',
  'test_exemptions.c',
)}

slow_units += {'sim_safety': [
  'broken_nodes/a_correct_node_holds_in_the_same_runs',
  'broken_nodes/each_defect_has_a_story',
  'broken_nodes/the_first_breach_of_a_run_is_not_missed',
]}
