# The first release and today's raft/ in one cluster, where the release is in this
# clone.
release = import('fs').read('../../tools/lint').split('\nrelease=')[1].split('\n')[0]
git = find_program('git', required: false)
upgrade_missing = ''
paces = []
if not git.found()
  upgrade_missing = 'git is missing'
elif run_command(git, '-C', meson.project_source_root(), 'cat-file', '-e',
    release + '^{commit}', check: false).returncode() != 0
  upgrade_missing = 'the first release is not in this clone'
endif

if upgrade_missing == ''
  released = custom_target('released',
    input: 'released.sh',
    output: 'released.so',
    build_by_default: true,
    command: ['sh', '@INPUT@', meson.project_source_root(), release, '@OUTPUT@',
      meson.get_compiler('c').cmd_array()],
  )
  today = shared_module('today', builtin_sources,
    name_prefix: '',
    c_args: '-Dsim_raft_node_type=raftsim_node_type',
    dependencies: [sim, raft],
  )
  second = custom_target('second',
    input: 'released.sh',
    output: 'second.so',
    command: ['sh', '@INPUT@', meson.project_source_root(), '30b4cc7bab583aac30b4175a0a4d57e0164c2e46', '@OUTPUT@',
      meson.get_compiler('c').cmd_array()],
  )
  paces = [today, released, second]

  # What a server runs at first, and after a restart.
  upgrades = {
    'upgrade': [released, today],
    'downgrade': [today, released],
    'mixed': [released, today, '-DMIXED'],
    'strangers': [tick, today],
  }
  upgrade_nodes = [released, today, tick]
  foreach name, versions : upgrades
    upgrade_nodes += shared_module(name, '../nodes/upgrade_node.c',
      name_prefix: '',
      c_args: [
        '-DBEFORE="@0@"'.format(versions[0].full_path()),
        '-DAFTER="@0@"'.format(versions[1].full_path()),
        versions.length() > 2 ? versions[2] : [],
      ],
      dependencies: dl,
      include_directories: top,
    )
  endforeach
  foreach name, seeds : {'upgrade': '100', 'upgrade_long': '500'}
    test(name, find_program('test.sh'),
      args: [raftsim, meson.current_build_dir(), seeds],
      depends: upgrade_nodes,
      priority: 5,
      suite: name == 'upgrade' ? 'upgrade' : ['upgrade_long', 'long'],
      timeout: 900,
      workdir: meson.project_source_root(),
    )
  endforeach
endif

# Without the releases, today's library is held to its share alone.
pace_nodes = paces.length() > 0 ? [] : ['builtin']
foreach node : paces
  pace_nodes += node.full_path()
endforeach
if get_option('b_sanitize') == 'none'
  foreach name, options : {'pace': [], 'pace_whole': ['--whole']}
    test(name, find_program('pace.py'),
      args: options + [raftsim] + pace_nodes,
      depends: paces,
      priority: 5,
      suite: name == 'pace' ? 'upgrade' : ['upgrade_long', 'long'],
      timeout: 1800,
    )
  endforeach
endif
