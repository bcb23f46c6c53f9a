# Programs for released headers, against the build folder.
if not sanitizes
  test('released', find_program('headers.sh'), args: cc.cmd_array(),
    depends: sim_installed,
    env: {
      'PKG_CONFIG_PATH': meson.project_build_root() / 'meson-uninstalled',
      'LD_LIBRARY_PATH': meson.project_build_root() / 'sim',
    },
    suite: 'released',
    timeout: 120,
  )
endif

# Failures and reports that a released raftsim wrote.
test('released_failures', find_program('failures.sh'),
  args: [source / 'tests/failures', raftsim, nodes_folder, mutants_folder],
  depends: strange + mutant_commands,
  suite: 'released',
  timeout: 300,
)

test('released_options', find_program('options.py'), args: raftsim,
  suite: 'released',
)
