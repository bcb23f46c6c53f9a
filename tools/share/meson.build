# The installed command, and what goes under share/ beside it: man pages, completions,
# example scenarios with their schema, and the guides.

# Meson cannot rename a program when it installs it.
raftsim_installed = custom_target('installed-command',
  input: raftsim_optimized,
  output: 'raftsim',
  command: ['cp', '@INPUT@', '@OUTPUT@'],
  install: true,
  install_dir: get_option('bindir'),
  install_tag: 'runtime',
)

# The command prints its own pages, so a cross build goes without them, unless it
# can run what it builds.
manual = {
  '1': ['', 'build-go', 'check', 'check-history', 'compare', 'explain', 'help', 'hunt',
    'init', 'measure', 'merge', 'replay', 'run', 'shrink', 'sweep', 'test', 'view'],
  '5': ['scenario'],
  '7': ['native', 'nodes', 'properties', 'protocol', 'rules', 'situations'],
}
manual_pages = []
if meson.can_run_host_binaries()
  foreach chapter, topics : manual
    foreach topic : topics
      page = topic == '' ? 'raftsim' : 'raftsim-' + topic
      manual_pages += custom_target(page + '.' + chapter,
        output: page + '.' + chapter,
        command: [raftsim, 'help', '--man'] + (topic == '' ? [] : [topic]),
        capture: true,
        install: true,
        install_dir: get_option('mandir') / 'man' + chapter,
        install_tag: 'man',
      )
    endforeach
  endforeach
endif

install_data('raftsim.bash',
  rename: 'raftsim',
  install_dir: get_option('datadir') / 'bash-completion' / 'completions',
)
install_data('_raftsim',
  install_dir: get_option('datadir') / 'zsh' / 'site-functions',
)
install_data('raftsim.fish',
  install_dir: get_option('datadir') / 'fish' / 'vendor_completions.d',
)

install_subdir('../../scenarios',
  install_dir: scenario_directory,
  strip_directory: true,
  install_tag: 'runtime',
)

# The pages for users, and the examples that they link to. Each file keeps its place
# in the tree, so that the links go on working.
fs = import('fs')
guides = run_command(find_program('guides.py'), meson.project_source_root(),
  check: true)
guide_programs = ['tools/ci/build-base', 'tools/nodes/build-adapter',
  'tools/nodes/etcd/build-library']
foreach file : guides.stdout().strip().split('\n')
  if not file.startswith('scenarios/')
    install_data('../..' / file,
      install_dir: guide_directory / fs.parent(file),
      install_mode: file in guide_programs ? 'rwxr-xr-x' : 'rw-r--r--',
      install_tag: 'runtime',
    )
  endif
endforeach
meson.add_install_script('guides.py', meson.project_source_root(), guide_directory,
  install_tag: 'runtime',
)

install_symlink('guide',
  pointing_to: '../../raftsim',
  install_dir: get_option('datadir') / 'doc' / 'raftsim',
  install_tag: 'doc',
)

meson.add_install_script('prune_kits.sh', prefix / node_directory, guide_directory,
  install_tag: 'runtime',
)
