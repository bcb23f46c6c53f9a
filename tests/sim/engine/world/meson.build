units += {'sim_world': files(
  'disk_harness.c',
  'test_broken_contract.c',
  'test_clock.c',
  'test_cluster.c',
  'test_cluster_disks.c',
  'test_disk.c',
  'test_disk_errors.c',
  'test_disk_model.c',
  'test_host.c',
  'test_host_gate.c',
  'test_hosts.c',
  'test_late_host.c',
  'test_network.c',
  'test_network_rules.c',
  'test_observers.c',
  'test_packets.c',
  'test_store.c',
  'test_wrong_outputs.c',
)}

slow_units += {'sim_world': [
  'broken_contract/a_correct_node_keeps_it_in_the_same_runs',
  'cluster/done_means_applied',
  'observers/leave_the_run_as_it_is',
  'observers/what_stories_need_leaves_the_run_as_it_is',
]}
