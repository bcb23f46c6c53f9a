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

# This is today's Raft for the native kit, with glue that has the header of its release.
released_server = []
if has_native and has_cpp
  released_server = executable('server', '../nodes/native/glue.cc',
    objects: native_server.extract_objects('connection.cc', 'raft.cc', 'server.cc',
      'storage.cc'),
    include_directories: [top, include_directories('0acb5896/native')],
    dependencies: dependency('threads'),
    cpp_args: native_standard,
    override_options: native_options,
  )
endif

test('released_files', cram, args: [transcripts, files('stored.t')],
  depends: [raftsim, native_programs, released_server],
  env: transcript_environment,
  suite: 'released',
  timeout: 300,
)

test('released_1_1', cram, args: [transcripts, files('ad474e2a.t')],
  depends: [command_needs, native_programs, released_server],
  env: transcript_environment,
  suite: ['released', 'slower'],
  timeout: 900,
)

test('released_1_2', cram, args: [transcripts, files('e927cb26.t')],
  depends: command_needs,
  env: transcript_environment,
  suite: ['released', 'slower'],
  timeout: 900,
)

test('released_1_3', cram, args: [transcripts, files('f2c8f40b.t')],
  depends: command_needs,
  env: transcript_environment,
  suite: ['released', 'slower'],
  timeout: 900,
)

test('released_1_4', cram, args: [transcripts, files('491bc0e6.t')],
  depends: command_needs,
  env: transcript_environment,
  suite: ['released', 'slower'],
  timeout: 900,
)

test('released_baselines', cram, args: [transcripts, files('baselines.t')],
  depends: command_needs,
  env: transcript_environment,
  suite: ['released', 'slower'],
  timeout: 900,
)

test('released_versions', cram, args: [transcripts, files('versions.t')],
  depends: command_needs,
  env: transcript_environment,
  suite: ['released', 'slower'],
  timeout: 900,
)
