quick_needs = [raftsim, unrepeatable, tick, tick_without_no_op, strange,
  jumping_clock, variant_nodes, native_programs]
command_needs = quick_needs + [libraft.found() ? libraft_node : [],
  etcd_missing == '' ? [etcd_library, etcd_node] : [],
  mutant_by_name.get('read-before-noop', [])]

test('transcripts', cram, args: [transcripts, '--quick', meson.current_source_dir()],
  depends: quick_needs,
  env: transcript_environment,
  priority: 10,
  suite: ['commands', 'counts'],
  timeout: 3600,
)

test('transcripts_all', cram,
  args: [transcripts, '--only', '(all)', meson.current_source_dir()],
  depends: command_needs,
  env: transcript_environment,
  priority: 10,
  suite: ['commands', 'slower', 'counts'],
  timeout: 3600,
)

test('transcripts_long', cram,
  args: [transcripts, '--only', '(long)', meson.current_source_dir()],
  depends: command_needs,
  env: transcript_environment,
  suite: ['commands_long', 'long', 'counts'],
  timeout: 0,
)

if libdw.found() and host_machine.cpu_family() == 'x86_64' and not sanitizes
  test('pairs_of_defects', python, args: [files('pairs_of_defects.py'), raftsim],
    suite: ['commands', 'slower'],
    timeout: 600,
  )
  test('against', python, args: [files('test_against.py'), raftsim],
    suite: ['commands', 'slower'],
    timeout: 600,
  )
endif

# The correct Raft with threads passes five seeds of each topic, and the swarms.
test('python_kit', raftsim,
  args: ['test', '--node', files('../python/threaded.py'), '--runs', '80', '--rules',
    '--failures', meson.current_build_dir() / 'python_kit'],
  is_parallel: false,
  suite: ['commands_long', 'long'],
  timeout: 0,
)

test('python_kit_shrinks', raftsim,
  args: ['shrink', 'test/figure-8', '--portable', '--node',
    files('../python/threaded.py')],
  env: {'DEFECT': 'figure_8'},
  is_parallel: false,
  suite: ['commands_long', 'long'],
  timeout: 0,
)

# Cases that build or take apart documents, or need a terminal.
slow_scripts = ['accounts', 'check_history', 'data', 'debug', 'file_kinds', 'measure',
  'odd_files']
foreach name, folder : {
  'accounts': source,
  'check_history': source,
  'data': nodes_folder,
  'debug': nodes_folder,
  'figures': nodes_folder,
  'file_kinds': source,
  'history_files': source,
  'measure': source,
  'odd_files': source,
}
  test(name, python, args: [files('test_' + name + '.py'), raftsim, folder],
    depends: quick_needs,
    suite: name in slow_scripts ? ['commands', 'slower'] : 'commands',
    timeout: 600,
  )
endforeach
