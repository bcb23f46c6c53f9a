# What is installed under share/ beside the command: man pages, completions,
# example scenarios with their schema, and the guides.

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

# The guides, and all that they link to. Each file keeps its place in the tree, so
# that the links go on working.
fs = import('fs')
guides = run_command(find_program('guides.py'), meson.project_source_root(),
  check: true)
foreach file : guides.stdout().strip().split('\n')
  if not file.startswith('scenarios/')
    install_data('../..' / file,
      install_dir: guide_directory / fs.parent(file),
      install_mode: 'rw-r--r--',
      install_tag: 'runtime',
    )
  endif
endforeach

# Pages that earlier releases installed, by the page of the manual that replaces
# them. Each is installed as a link to that, because its path is released (see
# tests/released), and because an upgrade would otherwise leave the old text there.
moved = {
  'adapters': ['tools/nodes/ADAPTERS'],
  'checks': ['sim/PROPERTIES'],
  'ci': ['tools/SWEEPS'],
  'format': ['scenarios/FORMAT'],
  'install': ['tools/INSTALL'],
  'library': ['raft/COMPARISON'],
  'measure': ['tools/MEASURE'],
  'mit-lab': ['tools/nodes/go/LAB'],
  'protocol': ['tools/nodes/PROTOCOL'],
  'README': ['tools/OPTIONS'],
  'results': ['tests/mutants/DRAWN', 'tests/mutants/FOUND',
    'tests/mutants/FOUND-BY-RULES', 'tests/mutants/FOUND-BY-TEST',
    'tests/mutants/SHRUNK', 'tests/mutants/SURVIVORS', 'tools/benchmark/RESULTS',
    'tools/nodes/COMPARED', 'tools/nodes/etcd/COMPARED'],
  'traces': ['tests/TRACE'],
}
links = {}
foreach page, paths : moved
  foreach path : paths
    links += {path: 'tools/manual' / page}
  endforeach
endforeach

# The same holds for the pages of the command's modules.
modules = {'run': 'runner', 'commands': 'subcommands'}
foreach module : ['cli', 'failure', 'jobs', 'load', 'process', 'report', 'view',
    'view/playground']
  modules += {module: module}
endforeach
foreach name : ['build_go', 'check', 'compare', 'explain', 'help', 'history', 'hunt',
    'measure', 'merge', 'replay', 'run', 'shrink', 'sweep', 'test']
  modules += {'commands' / name: 'subcommands' / name}
endforeach
foreach old, module : modules
  links += {'tools' / old / 'README': 'tools/command' / module / 'README'}
endforeach

foreach path, page : links
  link = page + '.md'
  foreach folder : fs.parent(path).split('/')
    link = '..' / link
  endforeach
  install_data(
    configure_file(input: 'moved.md.in', output: path.underscorify(),
      configuration: {'LINK': link}),
    rename: path + '.md',
    install_dir: guide_directory,
    install_mode: 'rw-r--r--',
    install_tag: 'runtime',
  )
endforeach

install_symlink('guide',
  pointing_to: '../../raftsim',
  install_dir: get_option('datadir') / 'doc' / 'raftsim',
  install_tag: 'doc',
)

meson.add_install_script('remove_old_files.py', prefix / node_directory, guide_directory,
  install_tag: 'runtime',
)
