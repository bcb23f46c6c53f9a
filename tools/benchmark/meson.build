# Instructions are counted where valgrind is, of a program that is optimized and
# has nothing else in it (tests/benchmark/check_instructions.py).
valgrind = find_program('valgrind', required: get_option('benchmark'))
counts_instructions = valgrind.found() and \
    get_option('optimization') in ['2', '3'] and \
    get_option('b_sanitize') == 'none' and not get_option('b_coverage')

# What tools/bench starts.
measure = executable('measure', 'measure.c', 'meter.c',
  c_args: whole_c_args,
  dependencies: [builtin_whole, sim_whole, cjson],
  build_by_default: false,
)

# Without optimization across files, each rule and query keeps its name.
rules_meter = executable('rules', 'rules.c',
  dependencies: [builtin, sim, dl],
  build_by_default: false,
)

# raft/ without the simulator.
executable('alone', 'alone.c', 'meter.c',
  c_args: whole_c_args,
  link_args: whole_link_args,
  link_with: raft_library,
  include_directories: top,
  build_by_default: false,
)

# The same with a network and disks.
executable('limits', 'limits.c', 'meter.c',
  c_args: whole_c_args,
  link_args: whole_link_args,
  link_with: raft_library,
  include_directories: top,
  build_by_default: false,
)

# libraft's own cluster beside it, which 0.22 has changed.
if libraft.found() and libraft.version().version_compare('<0.16')
  fixture = executable('fixture', 'fixture.c', 'meter.c',
    include_directories: top,
    dependencies: libraft,
    build_by_default: false,
  )
endif
