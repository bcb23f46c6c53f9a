# Adapters of other people's libraries, each where its package is found: shared
# objects that raftsim loads by name (--node libraft).
if libraft.found()
  libraft_node = shared_module('libraft',
    'libraft.c',
    'libraft_abort.c',
    'libraft_bytes.c',
    'libraft_heap.c',
    'libraft_io.c',
    'libraft_log.c',
    'libraft_members.c',
    'libraft_requests.c',
    'libraft_state.c',
    'libraft_versions.c',
    'libraft_wire.c',
    'libraft_words.c',
    name_prefix: '',
    include_directories: top,
    dependencies: libraft,
    install: true,
    install_dir: node_directory,
  )
endif
if etcd_missing == ''
  # Two files that belong together: see etcd/node.h.
  etcd_library = custom_target('etcd.so.go',
    input: [
      'etcd/library/before_3_6.go',
      'etcd/library/before_3_7.go',
      'etcd/library/choices.go',
      'etcd/library/main.go',
      'etcd/library/members.go',
      'etcd/library/node.go',
      'etcd/library/ready.go',
      'etcd/library/requests.go',
      'etcd/library/since_3_6.go',
      'etcd/library/since_3_7.go',
      'etcd/library/snapshots.go',
    ],
    output: ['etcd.so.go', 'etcd.so.h'],
    command: [etcd_build, '@OUTPUT0@'],
    depend_files: files(
      'etcd/node.h',
      '../../sim/answers.h',
      '../../sim/configuration.h',
      '../../sim/node.h',
    ),
    build_always_stale: etcd_module != '', # only Go knows whether that has changed
    build_by_default: true,
    install: true,
    install_dir: [node_directory, false],
  )
  etcd_node = shared_module('etcd', 'etcd/node.c', 'etcd/wire.c',
    name_prefix: '',
    include_directories: top,
    dependencies: dl,
    install: true,
    install_dir: node_directory,
  )
endif

# A sanitizer would take the addresses that the native kit keeps for programs.
native_missing = 'it needs Linux on x86-64, and no sanitizer'
has_native = get_option('native').require(host_machine.system() == 'linux' and
  meson.get_compiler('c').get_define('__x86_64__') != '' and
  meson.get_compiler('c').sizeof('long') == 8 and get_option('b_sanitize') == 'none' and
  not ' '.join(get_option('c_args')).contains('-fsanitize'),
  error_message: native_missing).allowed()
if has_native
  subdir('native')
  run_command('ln', '-sfn', meson.current_source_dir() / 'servers',
    meson.current_build_dir() / 'servers', check: true)
  install_subdir('servers',
    install_dir: node_directory,
    exclude_files: ['README.md'],
    install_tag: 'runtime',
  )
endif

subdir('python')
configure_file(input: 'python/pysyncobj.kit', output: 'pysyncobj.kit', copy: true,
  install_dir: node_directory,
  install_mode: 'rwxr-xr-x',
  install_tag: 'runtime',
)

# The kit for Go is source, which is built with the user's Go at its first use.
run_command('ln', '-sfn', meson.current_source_dir() / 'go',
  meson.current_build_dir() / 'go', check: true)
install_subdir('go',
  install_dir: node_directory,
  exclude_files: ['README.md'],
  install_tag: 'runtime',
)
foreach kit : ['go.kit', 'hashicorp.kit']
  configure_file(input: kit, output: kit, copy: true,
    install_dir: node_directory,
    install_mode: 'rwxr-xr-x',
    install_tag: 'runtime',
  )
endforeach
