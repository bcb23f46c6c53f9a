# What is released keeps working: see README.md.
if not sanitizes
  test('released', find_program('headers.sh'), args: cc.cmd_array(),
    depends: [sim_installed, raft_installed],
    env: {
      'CPATH': nodes_folder / 'nodes/native', # It has raftsim/native.h.
      'PKG_CONFIG_PATH': meson.project_build_root() / 'meson-uninstalled',
      'LD_LIBRARY_PATH': ':'.join([meson.project_build_root() / 'sim',
        meson.project_build_root() / 'raft']),
    },
    suite: ['released', 'slower'], # The shared libraries take long to build.
    timeout: 120,
  )
endif

# Failures and reports that a released raftsim wrote.
needs = strange
foreach name, mutant : mutant_by_name
  if import('fs').is_dir('../failures' / name)
    needs += mutant
  endif
endforeach
test('released_failures', find_program('failures.sh'),
  args: [source / 'tests/failures', raftsim, nodes_folder, mutants_folder],
  depends: needs,
  suite: 'released',
  timeout: 300,
)

test('released_facts', find_program('check.py'), args: meson.project_build_root(),
  depends: raftsim,
  suite: 'released',
  timeout: 120,
)

foreach name, file : {
  'released_files': 'stored.t',
  'released_1_1': 'ad474e2a.t',
  'released_1_2': 'e927cb26.t',
  'released_1_3': 'f2c8f40b.t',
  'released_1_4': '491bc0e6.t',
  'released_baselines': 'baselines.t',
}
  is_quick = file == 'stored.t'
  test(name, cram, args: [transcripts, files(file)],
    depends: [is_quick ? raftsim : command_needs, native_programs],
    env: transcript_environment,
    suite: is_quick ? 'released' : ['released', 'slower'],
    timeout: 900,
  )
endforeach
