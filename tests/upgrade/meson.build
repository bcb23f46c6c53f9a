# The last release and today's raft/ in one cluster, where the release is in this clone.
release = import('fs').read('../released/releases.txt').split()[-1]
git = find_program('git', required: false)
upgrade_missing = ''
if not git.found()
  upgrade_missing = 'git is missing'
elif run_command(git, '-C', meson.project_source_root(), 'cat-file', '-e',
    release + '^{commit}', check: false).returncode() != 0
  upgrade_missing = 'the last release is not in this clone'
endif

if upgrade_missing == ''
  released = custom_target('released',
    input: 'released.sh',
    output: 'released.so',
    command: ['sh', '@INPUT@', meson.project_source_root(), release, '@OUTPUT@',
      meson.get_compiler('c').cmd_array()],
  )
  today = shared_module('today', builtin_sources,
    name_prefix: '',
    c_args: '-Dsim_raft_node_type=raftsim_node_type',
    dependencies: [sim, raft],
  )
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

# Without the release, today's library is held to its share alone.
foreach name, whole : sanitizes ? {} : {'pace': false, 'pace_whole': true}
  nodes = upgrade_missing == '' ? [today, released] : ['builtin']
  test(name, find_program('pace.py'),
    args: [whole ? '--whole' : [], raftsim, nodes],
    priority: 5,
    suite: whole ? ['upgrade_long', 'long'] : 'upgrade',
    timeout: 1800,
  )
endforeach
