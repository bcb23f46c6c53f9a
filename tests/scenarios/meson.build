# Thousands of runs: under sanitizers, the other suites have to do.
if sanitizes
  subdir_done()
endif

test('valid', raftsim,
  args: ['check', 'scenarios', 'scenarios/libraft', 'scenarios/libraft/dies',
    'scenarios/etcd', 'scenarios/etcd/dies', 'scenarios/hashicorp',
    'scenarios/pysyncobj', 'scenarios/recipes', 'scenarios/test',
    'scenarios/any-raft'],
  suite: 'scenarios',
  workdir: source,
)

# Each of these uses all processors.
foreach name, run : {
  'claims': ['claims.py', [], 'scenarios'],
  'claims_long': ['claims.py', '--long', ['scenarios_long', 'long']],
  'swarms': ['swarms.py', [], 'swarms'],
}
  test(name, find_program(run[0]), args: [raftsim, run[1]],
    is_parallel: false,
    suite: [run[2], 'counts'],
    timeout: 0,
    workdir: source,
  )
endforeach

# Fewer seeds of the other general swarms, beyond those of `claims`.
test('more_swarms', raftsim,
  args: ['sweep', 'scenarios/swarm-load.json', 'scenarios/swarm-long.json',
    'scenarios/swarm-timing.json', '--seeds', '201..1200', '--rules', '--quiet',
    '--failures', meson.current_build_dir() / 'failures'],
  is_parallel: false,
  suite: ['swarms_long', 'long'],
  timeout: 0,
  workdir: source,
)

valgrind = find_program('valgrind', required: false)
foreach name : valgrind.found() ? ['leader-crash', 'snapshot-torn', 'swap-all-members'] : []
  test('valgrind-' + name, valgrind,
    args: ['-q', '--error-exitcode=9', '--leak-check=full', '--show-leak-kinds=all',
      '--errors-for-leak-kinds=all', raftsim, 'run', 'scenarios' / name + '.json',
      '--seed', '7'],
    suite: ['scenarios', 'slower'],
    timeout: 300,
    workdir: source,
  )
endforeach

if libraft.found()
  test('libraft', find_program('libraft.sh'), args: [raftsim, libraft.version()],
    depends: libraft_node,
    suite: ['scenarios', 'slower'],
    timeout: 600,
    workdir: source,
  )
endif

# The command with a raft/ that counts its branches. Without optimization, each
# condition in the source is one branch each way.
gcov = find_program('gcov', required: false)
counting_args = ['--coverage', '-fcallgraph-info']
if gcov.found() and cc.get_id() == 'gcc' and cc.has_multi_arguments(counting_args)
  counting = executable('raftsim-gcov', raft_sources,
    objects: command_objects,
    c_args: counting_args,
    link_args: '--coverage',
    dependencies: [builtin, sim, command_libraries],
    override_options: ['optimization=0', 'b_lto=false'],
    build_by_default: false,
  )
  test('branches', find_program('branches.py'), args: counting,
    is_parallel: false,
    suite: ['swarms_long', 'long'],
    timeout: 0,
    workdir: source,
  )
endif
