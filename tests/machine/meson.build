what_is_installed = [raftsim_installed, sim_installed, sim_library, raft_installed,
  raft_library, manual_pages, has_native ? [native_kit, native_inside] : []]
what_is_installed += [has_server ? raftkv : [], libraft.found() ? libraft_node : [],
  etcd_missing == '' ? [etcd_library, etcd_node] : []]
if can_compile_wasm
  what_is_installed += playground_page
endif

# What is installed for people: pages, examples and completions.
test('installed', find_program('check_installed.py'),
  args: ['meson', meson.project_build_root()],
  depends: what_is_installed,
  priority: 5,
  suite: 'machine',
  timeout: 300,
)

# An instrumented library would ask for the instrumentation in what links with it.
if sanitizes
  subdir_done()
endif

# What is installed is enough to build with.
test('install', find_program('install.sh'),
  args: ['meson', meson.project_build_root(), cc.cmd_array()],
  depends: what_is_installed,
  suite: 'machine',
  timeout: 900,
)

# An installation leaves no old file in a kit, and all of the user's.
test('install_over', find_program('../released/install_over.py'),
  args: meson.project_build_root(),
  depends: what_is_installed,
  suite: 'machine',
  timeout: 600,
)

# What `meson setup` leaves out, and with which flags the rest is built.
test('configure', find_program('configure.sh'), args: ['meson', cc.cmd_array()],
  suite: 'machine',
  timeout: 120,
)

test('old_clang', find_program('old_clang.sh'), suite: 'machine')

# One list of dependencies, and a build that follows the machine.
if 'yaml' in python_with
  test('dependencies', python_with['yaml'], args: files('lists.py'),
    suite: 'machine',
  )
  test('machine', find_program('order.sh'), args: raftsim,
    suite: ['machine_long', 'long'],
    timeout: 300,
  )
endif
