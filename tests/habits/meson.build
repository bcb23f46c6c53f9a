# Rafts with harmless habits, which must break no rule. See README.md.
habits_wrapper = shared_module('habits', 'messages.c', 'queue.c', 'wrapper.c',
  name_prefix: '',
  c_args: '-D_XOPEN_SOURCE=700',
  dependencies: sim,
)

habits_builtin = shared_module('builtin',
  name_prefix: '',
  objects: builtin_library.extract_all_objects(recursive: false),
  dependencies: [sim, raft],
  link_args: '-Wl,-Bsymbolic',
)

habits_needs = [raftsim, habits_wrapper, habits_builtin, mutant_commands]
habits_arguments = [files('test_habits.py'), meson.project_build_root()]

test('habits', python, args: habits_arguments,
  depends: habits_needs,
  suite: ['mutants', 'slower'],
  timeout: 600,
)

test('habits_long', python, args: [habits_arguments, '--long'],
  depends: habits_needs,
  is_parallel: false,
  suite: ['mutants_long', 'long'],
  timeout: 0,
)
