command_environment = {
  'RAFTSIM': raftsim.full_path(),
  'RAFTSIM_SOURCE': source,
  'LIBRAFT_MISSING': libraft_missing,
  'ETCD_MISSING': etcd_missing,
  'NODES': nodes_folder,
  'UNREPEATABLE': unrepeatable.full_path(),
}
command_needs = [raftsim, unrepeatable, tick, tick_without_no_op, strange,
  libraft.found() ? libraft_node : [],
  etcd_missing == '' ? [etcd_library, etcd_node] : []]

test('transcripts', cram, args: [transcripts, meson.current_source_dir()],
  depends: command_needs,
  priority: 10,
  suite: ['commands', 'criterion'],
  timeout: 3600,
)

if criterion.found()
  test('commands',
    executable('test_commands',
      'hunt_harness.c',
      'shell_harness.c',
      'sweep_harness.c',
      'test_command.c',
      'test_compare.c',
      'test_corpus_sweep.c',
      'test_double_check_command.c',
      'test_etcd_node.c',
      'test_explain_command.c',
      'test_files.c',
      'test_foreign_node.c',
      'test_guided.c',
      'test_hunt.c',
      'test_hunt_command.c',
      'test_large_failure.c',
      'test_merge.c',
      'test_node_command.c',
      'test_program.c',
      'test_remarks.c',
      'test_replay.c',
      'test_run_command.c',
      'test_shrink.c',
      'test_start_from.c',
      'test_sweep.c',
      'test_sweep_deaths.c',
      'test_sweep_ends.c',
      'test_sweep_kill.c',
      'test_sweep_reports.c',
      dependencies: [support, command_parts],
    ),
    depends: command_needs,
    env: command_environment,
    priority: 5,
    suite: ['commands', 'criterion'],
    timeout: 3600,
    workdir: source,
  )
endif

foreach name, folder : {
  'check_history': source,
  'data': nodes_folder,
  'figures': nodes_folder,
  'history_files': source,
}
  test(name, python, args: [files('test_' + name + '.py'), raftsim, folder],
    depends: command_needs,
    suite: 'commands',
    timeout: 600,
  )
endforeach
